package io.tidemark.server.lag;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongUnaryOperator;

/** What successive samples show about each group: its rates, and when it last ran. Thread-safe. */
final class GroupActivity {
    /** The totals are noted at this interval. A rate starts at the note before the last, which is thus 30 to 60 s old. */
    private static final long NOTE_MILLIS = 30_000;

    /** A group is failing if this share of the messages that it gets are retries or become dead letters, and they are at least so many. */
    private static final int FAILING_PERCENT = 25;

    private static final long FAILURES_MIN = 10;

    /** Retries come in waves, with growing pauses. A failing group stays so for this long while it gets too few messages to judge it. */
    private static final long FAILING_MILLIS = 10 * 60_000;

    private final Map<String, Seen> groups = new ConcurrentHashMap<>();
    private final Map<String, Failure> failing = new ConcurrentHashMap<>();

    private final Redeliveries redeliveries;

    GroupActivity(Redeliveries redeliveries) {
        this.redeliveries = redeliveries;
    }

    private record Failure(int percent, long millis) {}

    /**
     * The sums over a group's reported queues at one time. Its retry topics count only in {@code queues} and in {@code retried}, their
     * read messages.
     *
     * @param deadLetters negative if unknown
     */
    record Totals(long millis, long queues, long ends, long unread, long retried, long deadLetters) {
        private long read() {
            return ends - unread;
        }

        private Totals plusRetried(long messages) {
            return new Totals(millis, queues, ends, unread, retried + messages, deadLetters);
        }

        /** Whether the difference counts messages: no queue has come or gone, and neither a queue nor the group moved back. */
        private boolean continues(Totals before) {
            return queues > 0
                    && queues == before.queues
                    && millis > before.millis
                    && ends >= before.ends
                    && read() >= before.read()
                    && retried >= before.retried;
        }
    }

    private record Seen(Totals base, Totals noted, Totals last, long ranMillis) {
        /** @param redelivered takes the new retries, and returns how many of them to leave out */
        Seen next(Totals now, long ran, LongUnaryOperator redelivered) {
            if (!now.continues(last)) {
                return new Seen(now, now, now, ran);
            }
            long leftOut = redelivered.applyAsLong(now.retried() - last.retried());
            return now.millis() - noted.millis() >= NOTE_MILLIS
                    ? new Seen(noted.plusRetried(leftOut), now, now, ran)
                    : new Seen(base.plusRetried(leftOut), noted.plusRetried(leftOut), now, ran);
        }
    }

    /** Adds a sample of all groups. Only one thread at a time may call this. */
    void add(long nowMillis, Map<String, GroupTally> tallies) {
        groups.keySet().retainAll(tallies.keySet());
        redeliveries.retain(tallies.keySet());
        tallies.forEach((group, tally) -> {
            Totals now = tally.totals(nowMillis);
            long ran = tally.isRunning() ? nowMillis : ranMillis(group);
            Seen before = groups.get(group);
            Seen seen = before == null
                    ? new Seen(now, now, now, ran)
                    : before.next(now, ran, retries -> redeliveries.take(group, retries));
            groups.put(group, seen);
            judge(group, seen);
        });
        failing.entrySet()
                .removeIf(group -> !tallies.containsKey(group.getKey())
                        || nowMillis - group.getValue().millis() >= FAILING_MILLIS);
    }

    private void judge(String group, Seen seen) {
        long retries = seen.last().retried() - seen.base().retried();
        long deadBefore = seen.base().deadLetters();
        long failures = retries + (deadBefore < 0 ? 0 : Math.max(0, seen.last().deadLetters() - deadBefore));
        // A message becomes a dead letter before the offset passes it.
        long all = Math.max(failures, retries + seen.last().read() - seen.base().read());
        if (failures >= FAILURES_MIN && 100 * failures >= FAILING_PERCENT * all) {
            failing.put(
                    group, new Failure((int) (100 * failures / all), seen.last().millis()));
        } else if (all >= FAILURES_MIN && 100 * failures < FAILING_PERCENT * all) {
            failing.remove(group);
        }
    }

    /** Returns the share of retries and dead letters among a failing group's messages, or 0 if the group is not failing. */
    int retriedPercent(String group) {
        Failure failure = failing.get(group);
        return failure == null ? 0 : failure.percent();
    }

    /** Returns when a sample last found a group running, in milliseconds since the epoch; 0 if none has. */
    long ranMillis(String group) {
        Seen seen = groups.get(group);
        return seen == null ? 0 : seen.ranMillis();
    }

    GroupRates rates(String group) {
        Seen seen = groups.get(group);
        long millis = seen == null ? 0 : seen.last().millis() - seen.base().millis();
        if (seen == null || millis <= 0) {
            return GroupRates.UNKNOWN;
        }
        long in = seen.last().ends() - seen.base().ends();
        long out = seen.last().read() - seen.base().read();
        long unread = seen.last().unread();
        long catchUpMillis =
                unread == 0 ? 0 : out > in ? (long) ((double) unread * millis / (out - in)) : PositionStanding.UNKNOWN;
        return new GroupRates(perSecond(in, millis), perSecond(out, millis), catchUpMillis);
    }

    private static double perSecond(long messages, long millis) {
        return Math.round(messages * 1e5 / millis) / 1e2;
    }
}
