package io.tidemark.server.lag;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.BrokerCatalog;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.table.OffsetRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The reports of the brokers that have a claim, at one moment. Immutable. */
public final class LagView {
    private final Map<String, BrokerReport> reports;
    private final Workers workers;
    private final GroupActivity activity;
    private final long nowMillis;
    private final long nowNanos;

    LagView(Map<String, BrokerReport> reports, GroupActivity activity, long nowMillis, long nowNanos) {
        this.activity = activity;
        this.reports = reports;
        this.workers = new Workers(reports.values());
        this.nowMillis = nowMillis;
        this.nowNanos = nowNanos;
    }

    /** Returns the moment, in milliseconds since the epoch. */
    public long nowMillis() {
        return nowMillis;
    }

    /** Returns a tally without rows. */
    public GroupTally tally(String group) {
        return new GroupTally(group, activity.retriedPercent(group));
    }

    boolean isEmpty() {
        return reports.isEmpty();
    }

    /** Returns the catalog of a broker, by its name in the table, if its latest report has one and is fresh or may be old. */
    public Optional<BrokerCatalog> catalog(String broker, boolean mayBeOld) {
        return latest(broker, mayBeOld).flatMap(Report::catalog);
    }

    /** Whether a broker's reports can carry the facts of topics, which are in the catalog. A new master has yet to send its first report. */
    public boolean takesQuestions(String broker) {
        return latest(broker, true)
                .map(last -> last.catalog().map(BrokerCatalog::asked).isPresent())
                .orElse(true);
    }

    /** Returns a topic's queues in the same report, which has only the topics in which a group has a position. */
    public List<QueueReportBody.Queue> queues(String broker, String topic, boolean mayBeOld) {
        return latest(broker, mayBeOld)
                .map(report -> report.body().topics().get(topic))
                .orElse(List.of());
    }

    private Optional<Report> latest(String broker, boolean mayBeOld) {
        return Optional.ofNullable(reports.get(broker))
                .filter(report -> mayBeOld || !report.isSilent())
                .map(BrokerReport::latest);
    }

    /** Joins a row of the table with its broker's report. */
    public RowLag row(String key, OffsetRow offsets) {
        return new RowLag(
                key,
                offsets,
                reports.getOrDefault(RowKey.broker(key), BrokerReport.UNCLAIMED),
                workers,
                nowMillis,
                nowNanos);
    }

    /**
     * Completes tallies that have all their rows of the table. It adds each topic of which a group should read a
     * broker's queues, but has no offset on that broker.
     *
     * @param tallies by group
     * @param selected takes a row's key
     * @return the added rows, which have only queues without an offset
     */
    public List<RowLag> addMissingRows(Map<String, GroupTally> tallies, Predicate<String> selected) {
        List<RowLag> added = new ArrayList<>();
        reports.forEach((broker, report) -> {
            for (String key : report.unassignedRows(broker)) {
                GroupTally tally = tallies.get(RowKey.group(key));
                if (tally != null && selected.test(key) && !tally.hasRow(key)) {
                    RowLag row = row(key, new NoOffsets());
                    tally.add(row);
                    added.add(row);
                }
            }
        });
        return added;
    }

    /** Stands for a row that a broker reports and the table lacks. Unlike a row of the table, it is empty. */
    private record NoOffsets() implements OffsetRow {
        @Override
        public int size() {
            return 0;
        }

        @Override
        public int queueId(int i) {
            throw new IndexOutOfBoundsException(i);
        }

        @Override
        public long offset(int i) {
            throw new IndexOutOfBoundsException(i);
        }

        @Override
        public boolean held(int i) {
            throw new IndexOutOfBoundsException(i);
        }
    }
}
