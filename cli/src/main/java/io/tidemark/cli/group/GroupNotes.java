package io.tidemark.cli.group;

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
import io.tidemark.core.report.ResetAdvice;
import io.tidemark.core.report.Words;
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
                        .map(time -> " and " + Words.duration(time))
                        .orElse("")
                + "."
                + total.consumers()
                        .map(online -> " It has " + ChangePlan.count(online, "consumer") + " online.")
                        .orElse(""));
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
        terminal.say("Messages per second: " + rate(in) + " in, " + rate(out) + " out." + catchUp);
    }

    private static String rate(double perSecond) {
        return String.format(Locale.ROOT, perSecond >= 100 ? "%,.0f" : "%.1f", perSecond);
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
