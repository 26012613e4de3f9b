package io.tidemark.scenarios.operations;

import static io.tidemark.scenarios.run.IdleGroup.allAt;
import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.scenarios.rocketmq.Remoting;
import io.tidemark.scenarios.run.IdleGroup;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/**
 * A consumer carries out a client-side reset with a oneway commit and a query, which the broker handles on different threads.
 * This consumer sends the query first, as if it had overtaken the commit.
 */
record OvertakenCommit(IdleGroup group) {

    private static final long LEAD_MILLIS = 50;

    /** Needs a group whose offsets are above 0, on a broker without server-side resets. */
    void check() throws Exception {
        try (Remoting consumer = new Remoting()) {
            register(consumer);
            group.broker().admin().resetByTime(group.topic(), group.name(), 1);

            FutureTask<Long> query = new FutureTask<>(() -> query(consumer, 0));
            new Thread(query, "overtaking-query").start();
            Thread.sleep(LEAD_MILLIS);
            commit(consumer, 0);
            requireEqual("the offset for a query that overtakes its commit", query.get(), 0L);
            requireEqual("the offset for a query without a commit", query(consumer, 1), 0L);

            for (int queueId : allAt(0).keySet()) {
                commit(consumer, queueId);
            }
            group.awaitInTidemark(allAt(0));
        }
    }

    private void register(Remoting consumer) throws IOException {
        Map<String, ?> data = Map.of(
                "groupName",
                group.name(),
                "consumeType",
                "CONSUME_PASSIVELY",
                "messageModel",
                "CLUSTERING",
                "subscriptionDataSet",
                List.of(Map.of("topic", group.topic(), "subString", "*")));
        consumer.callWithJson(
                group.broker().address(),
                RequestCode.HEART_BEAT,
                Map.of("clientID", group.name(), "consumerDataSet", List.of(data)));
    }

    private long query(Remoting consumer, int queueId) throws IOException {
        return Long.parseLong(String.valueOf(
                consumer.call(group.broker().address(), RequestCode.QUERY_CONSUMER_OFFSET, position(queueId))
                        .getExtFields()
                        .get("offset")));
    }

    private void commit(Remoting consumer, int queueId) throws IOException {
        Map<String, Object> fields = new HashMap<>(position(queueId));
        fields.put("commitOffset", 0);
        consumer.call(group.broker().address(), RequestCode.UPDATE_CONSUMER_OFFSET, fields);
    }

    private Map<String, ?> position(int queueId) {
        return Map.of("topic", group.topic(), "consumerGroup", group.name(), "queueId", queueId);
    }
}
