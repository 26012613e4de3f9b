package io.tidemark.cli.offset;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.history.EventRows;
import io.tidemark.cli.history.EventText;
import io.tidemark.cli.history.SampleRows;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.time.PastTimes;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.OffsetSample;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tidemark offsets history}. */
@Command(
        name = "history",
        description = {
            "Shows who changed offsets, when and why, newest first.",
            "Lists each set, reset, import, delete, clone, undo and claim, and each backward move by a consumer or"
                    + " broker, with the old and new offsets. Covers all brokers, unless --broker names one,"
                    + " and all groups that the account may read, unless --group names one."
                    + " 'tidemark undo' takes the revision of a change."
        },
        footerHeading = "%nExample:%n",
        footer = {"  tidemark offsets history --since 1h", "  tidemark offsets history --group billing --since 2h"})
final class OffsetsHistoryCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final NameOptions names = new NameOptions();

    @Mixin
    private final QueueOption queues = new QueueOption();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = PastTimes.class,
            preprocessor = PastTimes.Unquoted.class,
            description = "The start of the range: 2h, " + PastTimes.FORMS + ". Default: the start of the history.")
    private @Nullable Instant since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = PastTimes.class,
            preprocessor = PastTimes.Unquoted.class,
            description = "The end of the range. Default: now.")
    private @Nullable Instant until;

    @Option(
            names = "--limit",
            defaultValue = "1000",
            paramLabel = "N",
            description = "The maximum number of changes or samples to read (default: ${DEFAULT-VALUE}).")
    private int limit;

    @Option(names = "--samples", description = "Show the consumers' progress instead: the offsets recorded over time.")
    private boolean samples;

    @Mixin
    private final OutputOption output = new OutputOption();

    OffsetsHistoryCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        HistoryQuery query = query();
        PositionChoice choice = names.onAnyBroker(servers, queues);
        try (TidemarkClient client = servers.client()) {
            if (samples) {
                HistoryResult<OffsetSample> result = client.history().samples(query);
                List<OffsetSample> selected = result.items().stream()
                        .filter(sample -> choice.matches(sample.key()))
                        .toList();
                SampleRows.print(terminal, output, selected);
                report(result, selected.size(), "sample");
            } else {
                HistoryResult<HistoryEvent> result = client.history().events(query);
                // An event of no group may be about any broker.
                List<HistoryEvent> events = result.items().stream()
                        .filter(event -> !event.changes().isEmpty()
                                || !event.group().isEmpty()
                                || choice.broker().isEmpty())
                        .toList();
                long rows = output.format() == OutputFormat.table
                        ? EventText.print(
                                terminal, events, servers.defaultBroker().name(), choice::matches)
                        : EventRows.print(terminal, output, events, choice);
                report(result, rows, "change");
            }
        }
        return ExitCode.DONE;
    }

    private HistoryQuery query() {
        names.require(!samples || names.group().isPresent(), "--samples needs --group");
        HistoryQuery group = names.group().map(HistoryQuery::ofGroup).orElseGet(HistoryQuery::ofAllGroups);
        queues.requireTopic(names);
        names.require(limit >= 1, "--limit " + limit + ", expected 1 or more");
        Instant start = Objects.requireNonNullElse(since, Instant.MIN);
        Instant end = Objects.requireNonNullElse(until, Instant.MAX);
        names.require(!start.isAfter(end), "--since " + start + " is after --until " + end);
        return names.topic()
                .map(group::ofTopic)
                .orElse(group)
                .since(start)
                .until(end)
                .limit(limit);
    }

    private void report(HistoryResult<?> result, long rows, String item) {
        if (rows == 0 && !result.truncated()) {
            terminal.say("No such " + item + " of " + names.group().orElse("any group that the account may read")
                    + " is recorded in this range."
                    + (samples ? "" : " Ordinary commits are not listed; --samples shows a group's progress."));
        }
        if (result.truncated()) {
            terminal.say("Stopped after " + ChangePlan.count(limit, item) + ". Raise --limit, or narrow the range.");
        }
        if (!result.complete()) {
            terminal.say(result.describeGap("for this range"));
        }
    }
}
