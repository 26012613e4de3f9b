package io.tidemark.cli.skip;

import io.tidemark.advice.BrokerEvent;
import io.tidemark.advice.BrokerNote;
import io.tidemark.advice.Skip;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.FreeText;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/**
 * Keeps two runs from sending the same messages. Each announces itself in the history, which orders them, and the later one gives way.
 *
 * @param planned when this run read the open skips, by the nodes' clock
 */
record DeliveryTurn(TidemarkClient client, Operation operation, Instant planned) {

    /** A run records its progress every second, so one that has been silent for this long has ended. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private static final Set<String> KINDS = Set.of(BrokerNote.REDELIVERY, "delivered");

    /** Announces the delivery of a skip, once for its broker, group and topic. This also ensures that nothing is sent unless the nodes accept this account's records. */
    void take(Skip skip, long messages) throws TidemarkException, CommandFailedException {
        // A run that gives way here leaves no announcement, which would hold up the next one.
        requireNoOtherRun(skip, Long.MAX_VALUE);
        String text = "a delivery of skipped messages begins (topic=" + skip.topic() + " messages=" + messages
                + " group=" + skip.group() + ")";
        requireNoOtherRun(skip, operation.note(skip.broker(), BrokerNote.REDELIVERY, text));
    }

    private void requireNoOtherRun(Skip skip, long beforeRevision) throws TidemarkException, CommandFailedException {
        HistoryQuery recent = HistoryQuery.ofGroup(skip.group()).since(planned.minus(SILENCE));
        if (client.history().events(recent).items().stream()
                .anyMatch(event -> event.revision() < beforeRevision && delivers(event, skip))) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "another run is sending the messages of group " + new FreeText(skip.group())
                            + ", or has only just stopped. Run the command again in " + SILENCE.toSeconds()
                            + " s, to send what is left.");
        }
    }

    private static boolean delivers(HistoryEvent event, Skip skip) {
        BrokerNote note = BrokerNote.parse(event.reason());
        return event.kind() == HistoryEvent.Kind.CLAIM
                && KINDS.contains(note.kind())
                && skip.topic().equals(note.facts().get("topic"))
                && BrokerEvent.brokerOf(event.subject(), skip.broker())
                        .filter(skip.broker()::equals)
                        .isPresent();
    }
}
