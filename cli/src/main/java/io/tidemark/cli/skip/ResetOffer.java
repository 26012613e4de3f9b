package io.tidemark.cli.skip;

import io.tidemark.advice.Skip;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.client.BrokerQueues;
import io.tidemark.client.BrokerRetries.Obstacle;
import io.tidemark.client.BrokerTables;
import io.tidemark.client.GroupPosition;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.text.Words;
import java.time.Instant;
import java.util.List;

/** Says why the retry topic cannot deliver a skip, and offers the one reset that can, with its repeats. */
record ResetOffer(TidemarkClient client, Masters masters, Servers servers) {

    String of(Skip skip, Obstacle obstacle) throws TidemarkException, CommandFailedException {
        String cause = skip.headline() + " The retry topic cannot deliver them, because ";
        return cause
                + switch (obstacle) {
                    case ABSENT ->
                        "no push consumer of that topic is connected. If the group has any, start one, and run this again. "
                                + reset(skip, true);
                    case BROADCASTING ->
                        "the group broadcasts. Stop each consumer, lower those queues to their first skipped offsets in its"
                                + " offsets.json, and then use --dismiss.";
                    case PULL -> "pull consumers do not read it. " + reset(skip, true);
                    case POP -> "POP consumers do not read it. " + reset(skip, false);
                    case ORDERED -> "the group consumes in order. " + reset(skip, false);
                    case SQL_FILTER -> "it ignores the group's SQL filter. " + reset(skip, false);
                    case NO_RETRY_QUEUE -> "the group has no retry queue. " + reset(skip, false);
                };
    }

    /** An observing broker rejects Tidemark's resets. mqadmin's has no option for one broker, and may move a lagging queue forward. */
    private String reset(Skip skip, boolean pulls) throws TidemarkException, CommandFailedException {
        BrokerQueues master = masters.of(skip.broker());
        long oldestMillis = Long.MAX_VALUE;
        for (Skip.Range range : skip.ranges()) {
            long first = Math.max(range.from(), master.start(skip.topic(), range.queueId()));
            for (long position :
                    master.logPositions(skip.topic(), range.queueId(), first, first <= range.to() ? 1 : 0)) {
                oldestMillis = Math.min(oldestMillis, master.message(position).storeMillis());
            }
        }
        if (oldestMillis == Long.MAX_VALUE) {
            return "Nor can a reset, because the broker has deleted them. Use --dismiss.";
        }
        // RocketMQ 4.9 finds any one of the messages of a millisecond.
        Instant time = Instant.ofEpochMilli(oldestMillis - 1);
        boolean observes = masters.observes(skip.broker());
        long repeats = -skip.messages();
        long unread = 0;
        for (GroupPosition position : client.describeGroup(skip.group()).positions()) {
            String row = position.key().row();
            String broker = masters.nameOf(RowKey.broker(row));
            if (RowKey.topic(row).equals(skip.topic()) && (observes || broker.equals(skip.broker()))) {
                long back = position.offset()
                        - masters.of(broker)
                                .offsetAt(skip.topic(), position.key().queueId(), time);
                repeats += Math.max(0, back);
                unread += Math.max(0, -back);
            }
        }
        if (unread > 0) {
            return "A reset can, but it would now skip " + Words.count(unread, "older message")
                    + ". Run this again once the group has read up to " + Words.time(oldestMillis) + ".";
        }
        boolean mustStop = observes
                && pulls
                && !"true".equals(new BrokerTables(master).settings().get("useServerSideResetOffset"));
        return servers.step(
                (mustStop ? "Stop its pull consumers, which would ignore a reset, and start them afterwards. " : "")
                        + "This reset delivers them, and repeats " + Words.count(Math.max(0, repeats), "other message")
                        + ":",
                observes
                        ? List.of(
                                "mqadmin",
                                "resetOffsetByTime",
                                "-g",
                                skip.group(),
                                "-t",
                                skip.topic(),
                                "-s",
                                Long.toString(time.toEpochMilli()),
                                "-f",
                                "false")
                        : List.of(
                                "tidemark",
                                "offsets",
                                "reset",
                                "--group",
                                skip.group(),
                                "--topic",
                                skip.topic(),
                                "--broker",
                                skip.broker(),
                                "--to-datetime",
                                time.toString()));
    }
}
