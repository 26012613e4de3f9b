package io.tidemark.server.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.QueueReportBody.Queue;
import io.tidemark.raft.TableChange;
import io.tidemark.server.remoting.FakeOffsetStore;
import io.tidemark.table.Claimant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a node takes a group for failing. This store keeps no times, so a healthy group is idle. */
class FailingGroupTest {

    @AutoClose
    private final FakeOffsetStore store = new FakeOffsetStore();

    private long millis;
    private long sequence;
    private long fresh;
    private long retries;
    private long deadLetters = 5_000;

    @AutoClose
    private final NodeLag lag =
            new NodeLag(store, new MeteredGroups(1, false), () -> 120_000 + millis, () -> millis * 1_000_000);

    @BeforeEach
    void claim() {
        store.changeAndWait(TableChange.claim("", 0, new Claimant(0, "10.0.0.8:10911", 1, false)));
    }

    @ParameterizedTest
    @CsvSource({
        "%RETRY%billing, 100, 100, FAILING, 50",
        "%RETRY%billing_orders, 100, 300, FAILING, 75",
        "%RETRY%billing+orders, 0, 20, FAILING, 100",
        "%RETRY%billing, 100, 30, IDLE, 0",
        "%RETRY%billing, 0, 9, IDLE, 0",
        "%RETRY%shipping, 100, 100, IDLE, 0"
    })
    void aGroupFailsIfManyOfItsMessagesAreItsOwnRetries(
            String topic, long messages, long retried, GroupStatus status, int percent) {
        read(topic, 0, 0);
        read(topic, messages, retried);

        LagSample.Group group = read(topic, 0, 0);

        assertThat(group.status()).isEqualTo(status);
        assertThat(group.reading().retriedPercent()).isEqualTo(percent);
    }

    @ParameterizedTest
    @CsvSource({"100, FAILING, 100", "103, FAILING, 100", "40, FAILING, 40", "20, IDLE, 0"})
    void aGroupWithoutRetriesFailsByItsDeadLetters(long dead, GroupStatus status, int percent) {
        read("%RETRY%billing", 0, 0);
        deadLetters += dead;
        read("%RETRY%billing", 100, 0);

        LagSample.Group group = read("%RETRY%billing", 0, 0);

        assertThat(group.status()).isEqualTo(status);
        assertThat(group.reading().retriedPercent()).isEqualTo(percent);
    }

    @Test
    void redeliveredMessagesAreNoFailuresUnlessTheyReturn() {
        read("%RETRY%billing", 0, 0);
        lag.redeliveries().announce("a delivery of skipped messages begins (topic=orders messages=500 group=billing)");
        for (int i = 0; i < 10; i++) {
            assertThat(read("%RETRY%billing", 0, 50).status()).isEqualTo(GroupStatus.IDLE);
        }
        read("%RETRY%billing", 0, 50);

        assertThat(read("%RETRY%billing", 0, 0).status()).isEqualTo(GroupStatus.FAILING);
    }

    @Test
    void retriesAreNoProgress() {
        read("%RETRY%billing", 0, 0);

        assertThat(read("%RETRY%billing", 170, 394).reading().rates()).isEqualTo(new GroupRates(17, 17, 0));
    }

    @Test
    void theStatusOutlastsThePauseBetweenTwoRetriesButNotSuccess() {
        read("%RETRY%billing", 0, 0);
        read("%RETRY%billing", 100, 100);
        for (int i = 0; i < 30; i++) {
            assertThat(read("%RETRY%billing", 0, 0).status()).isEqualTo(GroupStatus.FAILING);
        }

        read("%RETRY%billing", 100, 0);

        assertThat(read("%RETRY%billing", 100, 0).status()).isEqualTo(GroupStatus.IDLE);
    }

    /** Lets the group read further messages and retries within 10 s, and takes a sample. */
    private LagSample.Group read(String retryTopic, long messages, long retried) {
        millis += 10_000;
        fresh += messages;
        retries += retried;
        store.commitAndWait(List.of(
                new Position(PositionKey.of("", "orders", "billing", 0), fresh),
                new Position(PositionKey.of("", retryTopic, "billing", 0), retries)));
        QueueReportBody report = new QueueReportBody(
                false,
                Map.of("orders", List.of(new Queue(0, 0, fresh)), retryTopic, List.of(new Queue(0, 0, retries))),
                Map.of(),
                new QueueDetails(
                        false,
                        Map.of(),
                        Map.of("billing", new QueueDetails.Group(1, deadLetters, 0)),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        Map.of()));
        assertThat(lag.report("", store.claims().get(0).token(), ++sequence, report.encode())
                        .join())
                .isEmpty();
        lag.sample();
        return lag.latest().worst().get(0);
    }
}
