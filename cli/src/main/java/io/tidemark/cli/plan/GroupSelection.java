package io.tidemark.cli.plan;

import io.tidemark.advice.spelling.GroupPattern;
import io.tidemark.cli.connect.SiteReading;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.time.Durations;
import io.tidemark.client.GroupFilter;
import io.tidemark.client.GroupLag;
import io.tidemark.client.GroupSummary;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that select several groups, by name and by idle time. */
public final class GroupSelection {
    /** Consumers commit every 5 s, even if nothing has moved. */
    private static final Duration RUNNING = Duration.ofMinutes(1);

    @Option(
            names = "--match",
            split = ",",
            paramLabel = "PATTERN",
            converter = PatternConverter.class,
            description =
                    "Only groups with such a name. * stands for any text, and ? for one character: --match 'test-*'.")
    private List<GroupPattern> patterns = List.of();

    @Option(
            names = "--idle",
            paramLabel = "DURATION",
            converter = Durations.Converter.class,
            description = "Only groups in which no offset has moved for this long, such as 30m or 7d.")
    private @Nullable Duration idle;

    public boolean isGiven() {
        return !patterns.isEmpty() || idle != null;
    }

    /** Lists the selected groups among those that pass a filter. */
    public List<GroupLag> list(TidemarkClient client, Terminal terminal, GroupFilter filter) throws TidemarkException {
        patterns.forEach(pattern -> pattern.warning().ifPresent(warning -> terminal.say("Warning: " + warning + ".")));
        return client.lag().groups(idle == null ? filter : filter.idleFor(idle)).stream()
                .filter(group -> patterns.isEmpty()
                        || GroupPattern.anyMatches(patterns, group.summary().group()))
                .toList();
    }

    /** Returns the groups to delete. A running one would skip messages if it restarted without its offsets. */
    public Set<String> toDelete(TidemarkClient client, Terminal terminal)
            throws TidemarkException, CommandFailedException {
        return withoutRunning(client, require(client, terminal), terminal);
    }

    /** Returns the groups to reset. The offsets of a stalled group do not move either, but it is not abandoned. */
    public Set<String> toReset(TidemarkClient client, Terminal terminal)
            throws TidemarkException, CommandFailedException {
        List<GroupLag> groups = require(client, terminal);
        return idle != null
                ? withoutRunning(client, groups, terminal)
                : groups.stream().map(group -> group.summary().group()).collect(Collectors.toSet());
    }

    /**
     * Lists the selected groups for a change.
     *
     * @throws CommandFailedException if there is none
     */
    private List<GroupLag> require(TidemarkClient client, Terminal terminal)
            throws TidemarkException, CommandFailedException {
        if (idle != null) {
            terminal.say("This covers the groups in which no offset has moved for " + Words.duration(idle) + ".");
        }
        List<GroupLag> groups = list(client, terminal, GroupFilter.all());
        if (groups.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "no group matches. 'tidemark groups list' shows the groups, and when each last moved. A pattern"
                            + " covers the whole name, and case matters.");
        }
        return groups;
    }

    private Set<String> withoutRunning(TidemarkClient client, List<GroupLag> groups, Terminal terminal)
            throws TidemarkException {
        Instant since = Instant.ofEpochMilli(
                        SiteReading.read(client, false).report().timeMillis())
                .minus(idle == null ? RUNNING : idle);
        Map<Boolean, List<String>> byRunning = groups.stream()
                .collect(Collectors.partitioningBy(
                        group -> mayBeRunning(group) || hasRepeatedCommit(group.summary(), since),
                        Collectors.mapping(group -> group.summary().group(), Collectors.toList())));
        List<String> running = byRunning.getOrDefault(true, List.of());
        if (!running.isEmpty()) {
            terminal.say("Left out, because consumers are running or a broker does not report: "
                    + ChangePlan.count(running.size(), "group") + " ("
                    + Words.some(running) + "). Select such a group by its name.");
        }
        return Set.copyOf(byRunning.getOrDefault(false, List.of()));
    }

    /** A consumer that commits directly to Tidemark shows only by its commits. */
    private static boolean hasRepeatedCommit(GroupSummary group, Instant since) {
        return group.lastCommit()
                .filter(commit ->
                        commit.isAfter(since) && commit.isAfter(group.lastMove().orElse(Instant.MIN)))
                .isPresent();
    }

    /** A broker that reports the lag but no number of consumers has just had their requests, or has a proxy before them. */
    private static boolean mayBeRunning(GroupLag group) {
        boolean isReported =
                group.unknownPositions() == 0 && group.deadLetters().isPresent();
        return group.unknownFor().isPresent()
                || group.consumers().map(online -> online > 0).orElse(isReported);
    }

    static final class PatternConverter implements ITypeConverter<GroupPattern> {
        @Override
        public GroupPattern convert(String text) {
            try {
                return new GroupPattern(text.strip());
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
