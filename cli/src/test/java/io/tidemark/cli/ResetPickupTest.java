package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagSeries;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What a reset learns from an attached broker's reports: its consumers, and the queues without a position. */
class ResetPickupTest {

    private static final GroupLagSummary BILLING = OlderLag.summary(
            "billing", 1, 2, 1, 100_000, 100_000, GroupStatus.STALLED, 900L, 725_000L, 0, LagSeries.EMPTY);

    @AutoClose
    private final TableNode node = new TableNode().with("broker-b", "orders", "billing", 0, 5);

    private final AtomicInteger readsAfterReset = new AtomicInteger();

    private String reset(String target, long consumers, int readsWhileHeld) {
        node.lists(new Broker("broker-b", false, true, "127.0.0.1:1", 1, false, 41, 0, 0, 0));
        node.serves(RequestCode.DESCRIBE_GROUP_LAG, request -> {
            boolean held = node.holds("broker-b", "orders", "billing", 0)
                    && readsAfterReset.incrementAndGet() <= readsWhileHeld;
            return new GroupLagBody(
                            BILLING,
                            List.of(queue(0, 5, held, consumers)),
                            Map.of(),
                            "",
                            0,
                            List.of(queue(1, -1, false, consumers)))
                    .encode();
        });
        CommandRun result = node.run("offsets reset -g billing -t orders --execute " + target);
        assertThat(result.exitCode()).as(result.err()).isZero();
        return result.err();
    }

    private static GroupLagBody.Position queue(int queueId, long offset, boolean held, long consumers) {
        return new GroupLagBody.Position(
                "broker-b",
                "orders",
                queueId,
                offset,
                held,
                1,
                GroupStatus.LAGGING,
                0L,
                2_000L,
                1_995L,
                1L,
                1L,
                null,
                null,
                consumers,
                0L,
                "app\n1",
                "127.0.0.1:5",
                null,
                null,
                null,
                null,
                null);
    }

    @Test
    void namesTheConsumerThatDoesNotPickUpAReset() {
        assertThat(reset("--shift 1", 1, Integer.MAX_VALUE))
                .contains("has not been picked up yet for 1 position", "restart the consumer app\\n1 at 127.0.0.1:5.");
    }

    @Test
    void waitsUntilAResetIsPickedUp() {
        assertThat(reset("--shift 1", 1, 1)).doesNotContain("picked up");
        assertThat(readsAfterReset).hasValue(2);
    }

    @Test
    void doesNotWaitForAStoppedGroup() {
        assertThat(reset("--shift 1", 0, Integer.MAX_VALUE)).doesNotContain("picked up");
        assertThat(readsAfterReset).hasValue(1);
    }

    @Test
    void anOffsetCoversAGainedQueueAndAShiftNamesIt() {
        assertThat(reset("--shift 1", 0, 0))
                .contains("no position to shift: 1 queue (orders@billing@broker-b queue 1)");
        reset("--to-offset 0", 0, 0);
        assertThat(node.table().values()).containsExactly(0L, 0L);
    }
}
