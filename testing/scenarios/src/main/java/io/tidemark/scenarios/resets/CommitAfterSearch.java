package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.run.IdleGroup.allAt;

import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Remoting;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Connections without heartbeats, such as a VIP channel, commit synchronously while Tidemark is down. A search by time does not make such a
 * connection an admin tool, whose commits succeed although they are not durable.
 */
record CommitAfterSearch() implements Scenario {
    private static final long START = 10;
    private static final long MIDDLE = 20;
    private static final long END = 40;

    @Override
    public String name() {
        return "commit-after-search";
    }

    @Override
    public String description() {
        return "a connection that has searched by time commits while Tidemark is down, and mqadmin resets a stopped group";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        stage.sideBySide(CommitAfterSearch::run);
    }

    private static boolean run(Side side) throws Exception {
        Subscription orders = Subscription.onNewBroker(side, Distribution.V5_5_1);
        Subscription stopped =
                new Subscription(side, orders.broker, "stopped-" + side.topic(), "stopped-" + side.group());
        for (Subscription subscription : List.of(orders, stopped)) {
            subscription.fillTo(MIDDLE, END);
            subscription.commit(START);
        }
        if (side.hasPlugin()) {
            side.stage().tidemark().cluster().killAll();
        }
        try (Remoting plain = new Remoting();
                Remoting early = new Remoting();
                Remoting recent = new Remoting()) {
            search(early, orders, 0, 0);
            Thread.sleep(20_000);
            checkError(orders, "20 s after a search", commit(early, orders, 0, END - 1));
            search(recent, orders, 1, 0);
            Thread.sleep(1_000);
            checkError(orders, "1 s after a search", commit(recent, orders, 1, END - 1));
            checkError(orders, "without a search", commit(plain, orders, 2, END - 1));
        }
        // Forwards first, because only the requests before it tell such a commit from a consumer's.
        checkAdminReset(stopped, MIDDLE);
        checkAdminReset(stopped, 0);
        return true;
    }

    private static void checkError(Subscription subscription, String when, RemotingCommand response) {
        subscription.expect(
                "a commit %s gets code %d (%s)"
                        .formatted(when, response.getCode(), Objects.toString(response.getRemark(), "no remark")),
                response.getCode() == ResponseCode.SYSTEM_ERROR
                        && String.valueOf(response.getRemark()).contains("not durable in Tidemark"));
    }

    /** Sends the requests of {@code mqadmin resetOffsetByTime} for a stopped group. */
    private static void checkAdminReset(Subscription stopped, long target) throws IOException {
        List<Integer> codes = new ArrayList<>();
        try (Remoting tool = new Remoting()) {
            tool.call(
                    stopped.broker.address(),
                    RequestCode.GET_CONSUME_STATS,
                    Map.of("consumerGroup", stopped.group, "topic", stopped.topic));
            for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
                codes.add(commit(tool, stopped, queueId, search(tool, stopped, queueId, stopped.timeOf(target)))
                        .getCode());
            }
        }
        Map<Integer, Long> offsets = stopped.offsetsAt(stopped.broker);
        stopped.expect(
                "mqadmin's reset to %d gets the codes %s, and sets %s".formatted(target, codes, offsets.values()),
                codes.stream().allMatch(code -> code == ResponseCode.SUCCESS) && offsets.equals(allAt(target)));
    }

    private static long search(Remoting connection, Subscription subscription, int queueId, long millis)
            throws IOException {
        Map<String, ?> fields = Map.of("topic", subscription.topic, "queueId", queueId, "timestamp", millis);
        RemotingCommand response =
                connection.call(subscription.broker.address(), RequestCode.SEARCH_OFFSET_BY_TIMESTAMP, fields);
        return Long.parseLong(String.valueOf(response.getExtFields().get("offset")));
    }

    private static RemotingCommand commit(Remoting connection, Subscription subscription, int queueId, long offset)
            throws IOException {
        Map<String, ?> fields = Map.of(
                "topic",
                subscription.topic,
                "consumerGroup",
                subscription.group,
                "queueId",
                queueId,
                "commitOffset",
                offset);
        return connection.send(subscription.broker.address(), RequestCode.UPDATE_CONSUMER_OFFSET, fields, null);
    }
}
