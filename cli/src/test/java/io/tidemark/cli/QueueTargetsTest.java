package io.tidemark.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.client.ScriptedNode;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Resets whose targets are looked up on an attached broker. */
class QueueTargetsTest {

    private static final int OFFSET_AT_TIME = 29;
    private static final int QUEUE_END = 30;
    private static final int QUEUE_START = 31;
    private static final int ALL_TOPIC_CONFIGS = 21;
    private static final int TOPIC_CONFIG = 351;
    private static final String RESET = "offsets reset --group billing --topic orders --execute ";

    private volatile long offsetAtTime = 500;
    private volatile int readableQueues = 2;
    private volatile boolean isRocketMq4;
    private volatile boolean hasMovedStaticTopic;

    private final ScriptedNode broker = new ScriptedNode((request, peer) -> {
        if (request.code() == TOPIC_CONFIG || request.code() == ALL_TOPIC_CONFIGS) {
            peer.send(topicConfig(request));
            return;
        }
        // As RocketMQ 5 does, a search after the last message returns the queue's end.
        boolean afterLast =
                Long.toString(Long.MAX_VALUE).equals(request.extFields().get("timestamp"));
        long base = Map.of(QUEUE_START, 10L, OFFSET_AT_TIME, afterLast ? 900L : offsetAtTime, QUEUE_END, 900L)
                .getOrDefault(request.code(), 0L);
        boolean logical =
                hasMovedStaticTopic && !"false".equals(request.extFields().get("lo"));
        long offset = base + request.extFields().requireInt("queueId") + (logical ? 10_000 : 0);
        peer.send(RemotingCommand.response(request, 0, null, ExtFields.of("offset", Long.toString(offset))));
    });

    private final TableNode node =
            new TableNode().with("broker-b", "orders", "billing", 0, 100).with("broker-b", "orders", "billing", 1, 100);

    @AfterEach
    void close() throws IOException {
        node.close();
        broker.close();
    }

    private RemotingCommand topicConfig(RemotingCommand request) {
        String config = "{\"readQueueNums\":" + readableQueues + ",\"writeQueueNums\":1}";
        if (request.code() == ALL_TOPIC_CONFIGS) {
            String all = "{\"topicConfigTable\":{\"orders\":" + config + "}}";
            return RemotingCommand.response(request, 0, null, ExtFields.EMPTY, all.getBytes(UTF_8));
        }
        int code = isRocketMq4 ? 3 : "orders".equals(request.extFields().get("topic")) ? 0 : 17;
        return RemotingCommand.response(request, code, null, ExtFields.EMPTY, config.getBytes(UTF_8));
    }

    private void claimed(String owner, boolean attached) {
        node.lists(new Broker("broker-b", false, attached, owner, 1, false, 41, 0, 0, 0));
    }

    @ParameterizedTest
    @CsvSource({
        "--to-earliest, 10",
        "--to-latest, 900",
        "--to-datetime 2026-01-01T00:00:00Z, 500",
        "--by-duration PT1H, 500"
    })
    void movesEachQueueToTheBrokersOffset(String target, long offset) {
        claimed(broker.address().toString(), true);

        CommandRun result = node.run(RESET + target);

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.err()).doesNotContain("Warning");
        assertThat(node.offset("broker-b", "orders", "billing", 0)).isEqualTo(offset);
        assertThat(node.offset("broker-b", "orders", "billing", 1)).isEqualTo(offset + 1);
    }

    @ParameterizedTest
    @CsvSource({"--to-earliest, 10", "--to-latest, 900", "--by-duration PT1H, 500"})
    void movesAStaticTopicToPhysicalOffsets(String target, long offset) {
        claimed(broker.address().toString(), true);
        hasMovedStaticTopic = true;

        node.run(RESET + target);

        assertThat(node.offset("broker-b", "orders", "billing", 0)).isEqualTo(offset);
    }

    @ParameterizedTest
    @CsvSource({"10, may have deleted messages", "900, No message was stored since"})
    void warnsOfATimeOutsideTheQueue(long offset, String warning) {
        claimed(broker.address().toString(), true);
        offsetAtTime = offset;

        assertThat(node.run(RESET + "--by-duration 1h --explain").err())
                .contains("outside the queue for 2 positions", warning);
        assertThat(node.offset("broker-b", "orders", "billing", 0)).isEqualTo(offset);
    }

    @Test
    void createsThePositionsOfNamedQueuesAtTheGivenTime() {
        claimed(broker.address().toString(), true);
        readableQueues = 8;

        node.run(RESET + "--broker broker-b --queue 5 --to-datetime 2026-01-01T08:00:00+08:00");

        assertThat(node.offset("broker-b", "orders", "billing", 5)).isEqualTo(505);
        assertThat(broker.requests().stream()
                        .filter(request -> request.code() == OFFSET_AT_TIME)
                        .map(request -> request.extFields().get("timestamp")))
                .endsWith("1767225600000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void coversTheQueuesThatATopicHasGained(boolean rocketMq4) {
        claimed(broker.address().toString(), true);
        isRocketMq4 = rocketMq4;
        readableQueues = 4;

        assertThat(node.run(RESET + "--to-latest").err())
                .contains(
                        "no position yet in 2 queues (orders@billing@broker-b queue 2,", "skips 1,780 messages there");

        assertThat(node.table().values()).containsExactlyInAnyOrder(900L, 901L, 902L, 903L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leavesOutTheQueuesAndTopicsThatTheBrokerNoLongerHas(boolean rocketMq4) {
        claimed(broker.address().toString(), true);
        isRocketMq4 = rocketMq4;
        readableQueues = 1;
        node.with("broker-b", "deleted", "billing", 0, 7);

        assertThat(node.run("offsets reset --group billing --all-topics --to-latest --execute")
                        .err())
                .contains("Left out, because the broker has no such readable queue: 2 positions");

        assertThat(node.table().values()).containsExactlyInAnyOrder(900L, 100L, 7L);
    }

    @Test
    void aNamedQueueNeedsNoPositionButMustBeReadable() {
        claimed(broker.address().toString(), true);
        readableQueues = 4;

        assertThat(node.run(RESET + "--queue 3,4 --to-latest").err()).contains("no position for --queue 4");
        assertThat(node.table().values()).containsExactly(100L, 100L);

        node.run(RESET + "--queue 3 --to-latest");
        assertThat(node.table().values()).containsExactlyInAnyOrder(100L, 100L, 903L);
    }

    @Test
    void explainsTheRequirementsWithoutAnAttachedBroker() {
        assertThat(failure()).contains("--to-latest needs an attached broker", "tidemarkServers=");
        claimed(broker.address().toString(), false);
        assertThat(failure()).contains("broker-b is detached", "tidemark brokers forget broker-b --delete-positions");
        claimed("no address", true);
        assertThat(failure()).contains("expected HOST:PORT");
        claimed(broker.address().toString(), true);
        node.with("broker-c", "orders", "billing", 0, 1);
        assertThat(failure())
                .contains(
                        "broker-c does not use the broker plug-in",
                        "tidemark brokers forget broker-c --delete-positions");

        assertThat(broker.requests()).isEmpty();
        assertThat(node.requests(RequestCode.RESET_OFFSETS)).isZero();
    }

    private String failure() {
        CommandRun result = node.run(RESET + "--to-latest");
        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        return result.err();
    }

    @ParameterizedTest
    @CsvSource({"--to-latest, 4, 901", "--to-earliest --broker broker-b, 2, 11", "--by-duration 1h --queue 1, 2, 501"})
    void aNewGroupNeedsOnlyItsTopic(String options, int created, long offset) {
        String owner = broker.address().toString();
        node.lists(
                new Broker(TableNode.BROKER, true, true, owner, 1, false, 40, 0, 0, 0),
                new Broker("broker-b", false, true, owner, 1, false, 41, 0, 0, 0));

        CommandRun result = node.run("offsets reset --group fresh --topic orders --execute " + options);

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(node.size()).isEqualTo(2 + created);
        assertThat(node.offset("broker-b", "orders", "fresh", 1)).isEqualTo(offset);
    }

    @Test
    void aNewGroupLearnsOfAMisspeltTopic() {
        claimed(broker.address().toString(), true);
        CommandRun result = node.run("offsets reset --group fresh --topic ordres --to-latest");
        assertThat(result.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(result.err()).contains("no attached broker has any such queue");
    }

    @Test
    void aNewGroupIsNotResetOnOnlyTheBrokersThatAreAttached() {
        node.lists(
                new Broker("broker-b", false, true, broker.address().toString(), 1, false, 41, 0, 0, 0),
                new Broker("broker-c", false, false, "127.0.0.1:1", 1, false, 42, 0, 0, 0));
        String reset = "offsets reset --group fresh --topic orders --to-earliest --execute";
        CommandRun result = node.run(reset);

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("broker-c is detached", "--broker NAME");
        assertThat(node.offset("broker-b", "orders", "fresh", 0)).isNull();
        assertThat(node.run(reset + " --broker broker-b").exitCode()).isZero();
    }
}
