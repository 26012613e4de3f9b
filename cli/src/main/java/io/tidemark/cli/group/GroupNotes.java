package io.tidemark.cli.group;

import io.tidemark.advice.ResetAdvice;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.ResetPickup;
import io.tidemark.client.GroupLag;
import io.tidemark.client.NextStep;
import io.tidemark.client.PositionLag;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.text.Words;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The sentences below a group's positions: what its state means, and what to do next. */
record GroupNotes(Terminal terminal, Servers servers) {
    private static final int QUEUES_SHOWN = 8;

    /** Prints the group's status, lag and consumers in one message, and on request its other figures. */
    void total(GroupLag total, boolean explains) {
        ShownStatus status = ShownStatus.of(total);
        terminal.say(total.summary().group() + " is " + status
                + status.meaning().map(meaning -> ": " + meaning).orElse("") + "."
                + total.lag()
                        .map(messages -> " Its lag is " + ChangePlan.count(messages, "message")
                                + total.lagTime()
                                        .filter(time -> !time.isZero())
                                        .map(time -> ", and the oldest has waited for " + Words.duration(time))
                                        .orElse("")
                                + ".")
                        .orElse("")
                + total.consumers()
                        .map(online -> " It has " + ChangePlan.count(online, "consumer") + " online.")
                        .orElse(""));
        if (!explains) {
            return;
        }
        total.uncommitted()
                .ifPresent(read -> terminal.say("Of that lag, " + ChangePlan.count(read, "message")
                        + (read == 1 ? " is" : " are") + " read but not committed."));
        total.inPerSecond().ifPresent(in -> rates(total, in));
        total.deadLetters()
                .filter(all -> all > 0)
                .ifPresent(all ->
                        terminal.say("Its consumers gave up on " + ChangePlan.count(all, "message") + " in total."));
    }

    private void rates(GroupLag total, double in) {
        boolean behind = total.lag().orElse(0L) > total.uncommitted().orElse(0L) && total.status() != GroupStatus.OK;
        double out = total.outPerSecond().orElse(0.0);
        String catchUp = total.catchUpTime()
                .map(time ->
                        time.toSeconds() == 0 ? "" : " At these rates, it catches up in " + Words.duration(time) + ".")
                .orElse(behind && out <= in ? " At these rates, it does not catch up." : "");
        terminal.say("Messages per second: " + rate(in) + " produced, " + rate(out) + " consumed." + catchUp);
    }

    private static String rate(double perSecond) {
        return String.format(Locale.ROOT, perSecond >= 100 ? "%,.0f" : "%.1f", perSecond);
    }

    /** Doubts the plug-in only on a broker that has reported none of the group's queues. */
    void unknownLag(List<PositionLag> shown, List<PositionLag> all) {
        Set<String> reporting = all.stream()
                .filter(position -> position.lag().isPresent())
                .map(GroupNotes::broker)
                .collect(Collectors.toSet());
        List<PositionLag> unknown =
                shown.stream().filter(position -> position.lag().isEmpty()).toList();
        if (!unknown.stream().map(GroupNotes::broker).allMatch(reporting::contains)) {
            terminal.say(LagCells.UNKNOWN);
        } else if (!unknown.isEmpty()) {
            terminal.say("The lag of " + ChangePlan.count(unknown.size(), "queue")
                    + " is unknown, because the broker's last report does not have it. That is usual for a new queue.");
        }
    }

    private static String broker(PositionLag position) {
        return RowKey.broker(position.key().row());
    }

    /** Explains the columns that mqadmin does not have, or names differently. */
    void legend() {
        terminal.say(
                "In the table, LAG is in messages, and LAG TIME is the age of the oldest. OFFSET is the consumer offset,"
                        + " and QUEUE END the broker offset. HELD is yes while a reset waits for the consumers.");
    }

    void nextStep(NextStep step) {
        terminal.say(new FreeText(servers.step(step.text(), step.command())).toString());
    }

    /** A reset that waits or was lost is among the next steps instead. */
    void followedReset(List<PositionLag> positions) {
        ResetAdvice.followed(positions.stream()
                        .flatMap(position -> ResetPickup.queue(position).stream())
                        .toList())
                .ifPresent(terminal::say);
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

    private static String queue(PositionLag position) {
        String row = position.key().row();
        return RowKey.topic(row) + " queue " + position.key().queueId()
                + (RowKey.broker(row).isEmpty() ? "" : " on " + RowKey.broker(row));
    }
}
