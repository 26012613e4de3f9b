package io.tidemark.cli.group;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.client.GroupFilter;
import io.tidemark.client.PositionLag;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.lag.GroupStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that filter and sort groups, or one group's positions. */
final class LagOptions {

    /** The values of {@code --status}: each {@link GroupStatus}, and one for a broker that does not report. */
    enum Status {
        OK,
        LAGGING,
        FAILING,
        STALLED,
        STOPPED,
        REWOUND,
        IDLE,
        UNKNOWN
    }

    /** The order of the rows. */
    enum Sort {
        name,
        lag,
        worst
    }

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            description = "Only those with this topic.")
    private Optional<String> topic = Optional.empty();

    @Option(
            names = {"-b", "--broker"},
            paramLabel = "BROKER",
            description = "Only those on this broker.")
    private Optional<String> broker = Optional.empty();

    @Option(
            names = "--status",
            split = ",",
            paramLabel = "STATUS",
            description = "Only those with one of these statuses: ${COMPLETION-CANDIDATES}.")
    private List<Status> statuses = List.of();

    @Option(
            names = "--sort",
            paramLabel = "ORDER",
            description = "name (the default), lag (largest first) or worst (by status, then by lag).")
    private Sort sort = Sort.name;

    /** Returns the part of the filter that a node applies. The caller must also apply {@link #admits}. */
    GroupFilter groupFilter() {
        GroupFilter filter = GroupFilter.all()
                .sortedBy(
                        switch (sort) {
                            case name -> GroupFilter.Order.NAME;
                            case lag -> GroupFilter.Order.LAG;
                            case worst -> GroupFilter.Order.WORST;
                        });
        filter = topic.map(filter::ofTopic).orElse(filter);
        filter = broker.map(filter::onBroker).orElse(filter);
        return (statuses.size() == 1 && statuses.get(0) != Status.UNKNOWN)
                ? filter.withStatus(GroupStatus.valueOf(statuses.get(0).name()))
                : filter;
    }

    boolean admits(ShownStatus shown) {
        return statuses.isEmpty()
                || (shown.unknown() && statuses.contains(Status.UNKNOWN))
                || (shown.hasStatus()
                        && statuses.contains(Status.valueOf(shown.status().name())));
    }

    /** Filters and sorts a group's positions. A position whose last move is unknown counts as idle. */
    List<PositionLag> select(List<PositionLag> positions, @Nullable Duration idle, Servers servers)
            throws TidemarkException, CommandFailedException {
        PositionChoice choice =
                new PositionChoice(Optional.empty(), topic, servers.brokerInPositions(broker), Set.of());
        Instant movedMax = idle == null ? Instant.MAX : Instant.now().minus(idle);
        Stream<PositionLag> selected = positions.stream()
                .filter(position -> choice.matches(position.key()) && admits(ShownStatus.of(position)))
                .filter(position -> !position.lastMove().orElse(Instant.MIN).isAfter(movedMax));
        Comparator<PositionLag> byLag =
                Comparator.comparingLong(position -> -position.lag().orElse(-1L));
        Comparator<PositionLag> byStatus =
                Comparator.comparingInt(position -> -ShownStatus.of(position).severity());
        return switch (sort) {
            case name -> selected.toList();
            case lag -> selected.sorted(byLag).toList();
            case worst -> selected.sorted(byStatus.thenComparing(byLag)).toList();
        };
    }
}
