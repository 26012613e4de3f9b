package io.tidemark.cli.offset;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.group.GroupView;
import io.tidemark.cli.history.DeletedGroups;
import io.tidemark.cli.history.PastOffsets;
import io.tidemark.cli.history.SampleRows;
import io.tidemark.cli.history.TopicDeletions;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.PositionRows;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.time.PastPoint;
import io.tidemark.cli.time.PastTimes;
import io.tidemark.client.GroupDescription;
import io.tidemark.client.GroupPosition;
import io.tidemark.client.OffsetSample;
import io.tidemark.client.ReadOptions;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tidemark offsets get}. */
@Command(
        name = "get",
        description = {
            "Shows a group's offsets: the next messages it will read.",
            "Covers the default broker, or else the brokers that have a matching position.",
            "Exits with code 5 if there are none, or if a queue in --queue has none. With --as-of, covers all brokers unless --broker names one, and exits with code 1 if the history is incomplete."
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  tidemark offsets get --group billing --topic orders --queue 0,1",
            "  tidemark offsets get --group billing --as-of '90m ago'"
        })
final class OffsetsGetCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final NameOptions names = new NameOptions();

    @Mixin
    private final QueueOption queues = new QueueOption();

    @Mixin
    private final AllBrokersOption allBrokers = new AllBrokersOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Option(
            names = "--stale",
            description = "Read any node's local copy, which may be out of date. Works without a leader.")
    private boolean stale;

    @Option(
            names = "--as-of",
            paramLabel = "WHEN",
            converter = PastPoint.Converter.class,
            preprocessor = PastTimes.Unquoted.class,
            description = "Show the last offsets recorded at or before a revision or a time: " + PastTimes.FORMS + ".")
    private @Nullable PastPoint asOf;

    OffsetsGetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        String name = names.requiredGroup();
        queues.requireTopic(names);
        if (asOf != null) {
            return showPast(asOf);
        }
        if (stale) {
            names.broker().ifPresent(servers::trustBroker);
        }
        PositionChoice choice =
                new PositionChoice(names.group(), names.topic(), allBrokers.chosen(names, servers), queues.queues());
        GroupDescription group;
        try (TidemarkClient client = servers.client()) {
            group = GroupView.read(client, name, stale ? ReadOptions.stale() : ReadOptions.linearizable())
                    .description();
        }
        OtherBrokers others = new OtherBrokers(choice);
        if (allBrokers.isDefaulted(names)) {
            group.positions().forEach(others::count);
            choice = others.follow(terminal, OtherBrokers.INCLUDE);
        }
        List<GroupPosition> found = choice.of(group.positions());
        List<PositionKey> missing = missing(choice.broker().map(Set::of).orElse(others.substitutes()), found);
        try (PositionRows rows = new PositionRows(output, terminal, group.revision())) {
            for (GroupPosition position : found) {
                rows.found(position);
            }
            for (PositionKey key : missing) {
                rows.missing(key);
            }
        }
        if (found.isEmpty() && missing.isEmpty()) {
            terminal.say("the group has no such position at revision " + group.revision()
                    + ". 'tidemark groups list' shows the groups that have offsets.");
            if (!stale) {
                DeletedGroups.report(servers, terminal, name);
            }
        }
        if (group.stale()) {
            terminal.say("a stale read: newer commits may have been acknowledged before it.");
        }
        return found.isEmpty() || !missing.isEmpty() ? ExitCode.NOT_FOUND : ExitCode.DONE;
    }

    private int showPast(PastPoint point) throws TidemarkException, CommandFailedException, IOException {
        names.require(!stale, "--stale and --as-of are mutually exclusive");
        allBrokers.requireOne(names);
        PastOffsets past;
        try (TidemarkClient client = servers.client()) {
            past = PastOffsets.read(client, names.onAnyBroker(servers, queues), point);
            SampleRows.print(
                    terminal,
                    output,
                    TopicDeletions.since(client.history(), terminal, point)
                            .toShow(past.samples(), OffsetSample::key, output.format()));
        }
        terminal.say("These are the last offsets recorded as of " + point + ".");
        if (!past.shortfall().isEmpty()) {
            throw new CommandFailedException(ExitCode.FAILED, past.shortfall());
        }
        Set<Integer> missing = queues.queues();
        past.samples().forEach(sample -> missing.remove(sample.key().queueId()));
        if (!missing.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "queue " + missing.iterator().next() + " has no offset recorded for that point.");
        }
        return ExitCode.DONE;
    }

    /** Returns the queues in {@code --queue} that have no position on any of these brokers. */
    private List<PositionKey> missing(Set<String> brokers, List<GroupPosition> found) {
        Set<Integer> there =
                found.stream().map(position -> position.key().queueId()).collect(Collectors.toSet());
        return queues.queues().stream()
                .filter(queue -> !there.contains(queue))
                .flatMap(queue -> brokers.stream()
                        .map(broker -> PositionKey.of(broker, names.requiredTopic(), names.requiredGroup(), queue)))
                .toList();
    }
}
