package io.tidemark.server.lag;

import io.tidemark.core.offset.OffsetRow;
import io.tidemark.core.offset.RowKey;
import java.util.Map;

/** The reports of the brokers that have a claim, at one moment. Immutable. */
public final class LagView {
    private final Map<String, BrokerReport> reports;
    private final long nowMillis;
    private final long nowNanos;

    LagView(Map<String, BrokerReport> reports, long nowMillis, long nowNanos) {
        this.reports = reports;
        this.nowMillis = nowMillis;
        this.nowNanos = nowNanos;
    }

    /** Returns the moment, in milliseconds since the epoch. */
    public long nowMillis() {
        return nowMillis;
    }

    boolean isEmpty() {
        return reports.isEmpty();
    }

    /** Joins a row of the table with its broker's report. */
    public RowLag row(String key, OffsetRow offsets) {
        return new RowLag(
                key, offsets, reports.getOrDefault(RowKey.broker(key), BrokerReport.UNCLAIMED), nowMillis, nowNanos);
    }
}
