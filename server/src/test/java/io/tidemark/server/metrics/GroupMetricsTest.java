package io.tidemark.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.server.lag.GroupRates;
import io.tidemark.server.lag.LagLimit;
import io.tidemark.server.lag.LagSample;
import io.tidemark.server.lag.PositionStanding;
import io.tidemark.server.request.BrokerNames;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupMetricsTest {
    private static final long UNKNOWN = PositionStanding.UNKNOWN;
    private static final BrokerNames BROKERS = new BrokerNames("broker-a");
    private static final LagSample SAMPLE = new LagSample(
            Map.of(GroupStatus.STALLED, 1L),
            1,
            List.of(
                    new LagSample.Group(
                            "billing",
                            GroupStatus.STALLED,
                            12,
                            31_500,
                            UNKNOWN,
                            2,
                            200,
                            40,
                            7,
                            new LagSample.Reading(
                                    5, 0, new GroupRates(0.5, 2, 8_000), new LagLimit(100, UNKNOWN), Set.of("paused"))),
                    new LagSample.Group(
                            "a%|b",
                            null,
                            UNKNOWN,
                            UNKNOWN,
                            25_000,
                            UNKNOWN,
                            UNKNOWN,
                            UNKNOWN,
                            UNKNOWN,
                            new LagSample.Reading(UNKNOWN, 0, GroupRates.UNKNOWN, LagLimit.NONE, Set.of()))),
            List.of(new LagSample.Row("orders@billing", 12, 31_500), new LagSample.Row("t@billing@b", 0, UNKNOWN)),
            3,
            2);

    @Test
    void unknownValuesHaveNoSeries() {
        assertThat(GroupMetrics.text(SAMPLE, BROKERS).lines().filter(line -> !line.startsWith("#")))
                .containsExactly(
                        "tidemark_groups{status=\"STALLED\"} 1",
                        "tidemark_groups_unknown 1",
                        "tidemark_groups_omitted 3",
                        "tidemark_groups_omitted_running 2",
                        "tidemark_group_cause{group=\"billing\",cause=\"paused\"} 1",
                        "tidemark_group_status{group=\"billing\",status=\"STALLED\"} 1",
                        "tidemark_group_lag_messages{group=\"billing\"} 12",
                        "tidemark_group_lag_seconds{group=\"billing\"} 31.5",
                        "tidemark_group_unknown_seconds{group=\"a%|b\"} 25.0",
                        "tidemark_group_consumers{group=\"billing\"} 2",
                        "tidemark_group_dead_letters{group=\"billing\"} 200",
                        "tidemark_group_dead_letters_per_minute{group=\"billing\"} 40",
                        "tidemark_group_expired_messages{group=\"billing\"} 7",
                        "tidemark_group_uncommitted_messages{group=\"billing\"} 5",
                        "tidemark_group_lag_limit_messages{group=\"billing\"} 100",
                        "tidemark_group_catch_up_seconds{group=\"billing\"} 8.0",
                        "tidemark_group_messages_in_per_second{group=\"billing\"} 0.5",
                        "tidemark_group_messages_out_per_second{group=\"billing\"} 2.0",
                        "tidemark_group_topic_lag_messages{group=\"billing\",topic=\"orders\",broker=\"broker-a\"} 12",
                        "tidemark_group_topic_lag_messages{group=\"billing\",topic=\"t\",broker=\"b\"} 0",
                        "tidemark_group_topic_lag_seconds{group=\"billing\",topic=\"orders\",broker=\"broker-a\"} 31.5");
    }

    @Test
    void aReaderWithoutPermissionGetsNoName() {
        assertThat(GroupMetrics.text(SAMPLE.withoutNames(), BROKERS)).doesNotContain("billing", "orders");
    }

    @Test
    void withoutAClaimThereAreNoCountsEither() {
        assertThat(GroupMetrics.text(new LagSample(Map.of(), 0, List.of(), List.of(), 0, 0), BROKERS))
                .isEmpty();
    }
}
