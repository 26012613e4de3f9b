package io.tidemark.server.lag;

import static io.tidemark.server.lag.PositionStanding.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.lag.LagSeries;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.QueueReportBody.Queue;
import io.tidemark.table.OffsetRow;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecentLagTest {
    private static final String TOPIC = "orders";

    @Test
    void theGroupsWithTheHighestPeaksKeepAnHourOfPoints() {
        RecentLag recent = new RecentLag(1);
        recent.add(0, Map.of("a", lagging("a", 5)));
        recent.add(1, Map.of("a", lagging("a", 0), "b", lagging("b", 5)));
        assertThat(recent.series("a", 9).lags()).containsExactly(5L, 0L);
        assertThat(recent.series("b", 9)).isEqualTo(LagSeries.EMPTY);

        recent.add(2, Map.of("b", lagging("b", 6)));
        assertThat(recent.series("a", 9)).isEqualTo(LagSeries.EMPTY);
        for (int i = 1; i < RecentLag.POINTS; i++) {
            recent.add(2 + i, Map.of());
        }
        assertThat(recent.series("b", RecentLag.POINTS).lags())
                .hasSize(RecentLag.POINTS)
                .startsWith(6L, -1L);
        recent.add(999, Map.of());
        assertThat(recent.series("b", 9)).isEqualTo(LagSeries.EMPTY);
    }

    private static GroupTally lagging(String group, long messages) {
        QueueReportBody body = new QueueReportBody(false, Map.of(TOPIC, List.of(new Queue(0, 0, messages))), Map.of());
        GroupTally tally = new GroupTally(group, 0);
        tally.add(new RowLag(
                TOPIC + '@' + group,
                new AtStart(),
                new BrokerReport(Report.of(1, 1, 0, body.encode()), null, UNKNOWN, null),
                new Workers(List.of()),
                0,
                0));
        return tally;
    }

    /** A row whose only position is at offset 0. */
    private static final class AtStart implements OffsetRow {
        @Override
        public int size() {
            return 1;
        }

        @Override
        public int queueId(int i) {
            return 0;
        }

        @Override
        public long offset(int i) {
            return 0;
        }

        @Override
        public boolean held(int i) {
            return false;
        }
    }
}
