package io.tidemark.server.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.QueueReportBody.Queue;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReportsTest {
    @Test
    void reportsAreLimitedByTheirTotalSize() {
        QueueReportBody body = new QueueReportBody(
                false, Map.of("orders", List.of(new Queue(0, 10, 100), new Queue(1, 10, 100))), Map.of());
        Report first = Report.of(1, 1, 0, body.encode());
        Reports reports = new Reports(first.heapBytes());

        assertThat(reports.add("a", first)).isTrue();
        assertThat(reports.add("a", Report.of(1, 2, 0, body.encode()))).isTrue();
        assertThat(reports.add("b", first)).isFalse();
        assertThat(reports.add("b", Report.of(1, 1, TimeUnit.MINUTES.toNanos(1), body.encode())))
                .as("in place of an expired report")
                .isTrue();
    }
}
