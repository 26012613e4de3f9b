package io.tidemark.cli.group;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.time.Durations;
import io.tidemark.client.GroupLag;
import io.tidemark.client.PositionLag;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.GroupStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The sentences below a group's positions: what its state means, and what to do next. */
record GroupNotes(Terminal terminal, Servers servers) {
    private static final int QUEUES_SHOWN = 8;

    void total(GroupLag total) {
        String name = total.summary().group();
        terminal.say(name + " is " + ShownStatus.of(total)
                + total.lag()
                        .map(messages -> ", with a lag of " + ChangePlan.count(messages, "message"))
                        .orElse("")
                + total.lagTime()
                        .filter(time -> !time.isZero())
                        .map(time -> " and " + Durations.format(time))
                        .orElse("")
                + "."
                + total.consumers()
                        .map(online -> " It has " + ChangePlan.count(online, "consumer") + " online.")
                        .orElse(""));
        total.uncommitted()
                .ifPresent(read -> terminal.say("Of that lag, " + ChangePlan.count(read, "message")
                        + (read == 1 ? " is" : " are") + " read but not committed."));
        total.inPerSecond().ifPresent(in -> rates(total, in));
        total.unknownFor()
                .ifPresent(time ->
                        terminal.say("One of its brokers has not reported for " + Durations.format(time) + "."));
        long perMinute = total.deadLettersPerMinute().orElse(0L);
        if (perMinute > 0 || total.deadLetters().orElse(0L) > 0) {
            terminal.say("Its consumers gave up on "
                    + total.deadLetters()
                            .map(all -> ChangePlan.count(all, "message"))
                            .orElse("messages")
                    + (perMinute > 0 ? ", lately " + perMinute + " per minute" : "")
                    + ". They are in the topic %DLQ%" + name + "; the consumers' logs have the cause.");
        }
        total.expired()
                .filter(expired -> expired > 0)
                .ifPresent(expired -> terminal.say(
                        "Brokers deleted " + ChangePlan.count(expired, "message") + " before the group read them."));
    }

    private void rates(GroupLag total, double in) {
        boolean behind = total.lag().orElse(0L) > total.uncommitted().orElse(0L) && total.status() != GroupStatus.OK;
        String catchUp = total.catchUpTime()
                .map(time -> time.toSeconds() == 0
                        ? ""
                        : " At these rates, it catches up in " + Durations.format(time) + ".")
                .orElse(behind ? " At these rates, it does not catch up." : "");
        terminal.say("Messages per second: " + rate(in) + " in, "
                + rate(total.outPerSecond().orElse(0.0)) + " out." + catchUp);
    }

    private static String rate(double perSecond) {
        return String.format(Locale.ROOT, perSecond >= 100 ? "%,.0f" : "%.1f", perSecond);
    }

    /** Names the consumer of a queue that is stalled for no known cause. Offers a skip if its message is what blocks it. */
    void nextStep(List<PositionLag> positions) {
        positions.stream()
                .filter(position -> position.status() == GroupStatus.STALLED
                        && position.unknownFor().isEmpty()
                        && CauseNotes.cause(position).isEmpty())
                .min(Comparator.comparing(position -> position.skipRepeats().isEmpty()))
                .ifPresent(this::nextStep);
    }

    private void nextStep(PositionLag stalled) {
        long waiting = Math.max(stalled.offset(), stalled.queueStart().orElse(0L));
        String consumer = consumer(stalled);
        terminal.say("The group waits at offset " + waiting + " of " + queue(stalled) + ". "
                + (consumer.isEmpty()
                        ? "No consumer is known to have that queue; check that all have the same subscriptions."
                        : "Check the log and threads of the consumer" + consumer + ", or restart it."));
        stalled.skipRepeats().ifPresent(repeats -> offerSkip(stalled, waiting, repeats));
    }

    private void offerSkip(PositionLag stalled, long waiting, long repeats) {
        String row = stalled.key().row();
        terminal.say("The consumer has not finished that message. A skip drops it, and repeats "
                + (repeats == 0
                        ? "no other."
                        : "the " + ChangePlan.count(repeats, "message") + " after it, up to offset "
                                + (waiting + repeats) + ", which the consumer may have processed."));
        terminal.say(
                "Skip it only if the consumer's log or threads name it. A listener that takes batches can hang in a later"
                        + " message, and one whose database is down hangs in all.");
        List<String> words = new ArrayList<>(
                List.of("offsets", "reset", "--group", RowKey.group(row), "--topic", RowKey.topic(row)));
        if (!RowKey.broker(row).isEmpty()) {
            words.addAll(List.of("--broker", RowKey.broker(row)));
        }
        words.addAll(List.of(
                "--queue", Integer.toString(stalled.key().queueId()), "--to-offset", Long.toString(waiting + 1)));
        terminal.say("To plan skipping that message: " + servers.command(words.toArray(String[]::new)));
    }

    /** These queues are not positions, but they count in the group's lag. */
    void queuesWithoutOffset(List<PositionLag> queues) {
        if (!queues.isEmpty()) {
            terminal.say("The group has no offset in " + ChangePlan.count(queues.size(), "queue") + " with messages: "
                    + queues.stream()
                            .limit(QUEUES_SHOWN)
                            .map(at -> queue(at)
                                    + at.lag()
                                            .filter(lag -> lag > 0)
                                            .map(lag -> " (lag " + lag + ")")
                                            .orElse(""))
                            .collect(Collectors.joining(", "))
                    + (queues.size() > QUEUES_SHOWN ? " and more." : "."));
        }
    }

    /** Returns the id and address of a queue's consumer, each after a space; "" if both are unknown. */
    static String consumer(PositionLag position) {
        return position.client().map(id -> " " + new FreeText(id)).orElse("")
                + position.clientAddress()
                        .map(address -> " at " + new FreeText(address))
                        .orElse("");
    }

    static String queue(PositionLag position) {
        String row = position.key().row();
        return RowKey.topic(row) + " queue " + position.key().queueId()
                + (RowKey.broker(row).isEmpty() ? "" : " on " + RowKey.broker(row));
    }
}
