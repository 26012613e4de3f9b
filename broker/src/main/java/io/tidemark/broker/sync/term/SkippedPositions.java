package io.tidemark.broker.sync.term;

import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Notices;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.wire.RejectedOffset;
import io.tidemark.broker.wire.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The positions that Tidemark cannot store. They stay in the broker's table and block no others. Not thread-safe. */
public final class SkippedPositions {
    private static final int QUEUE_ID_MAX = 65_535;

    /** From this queue id on, entries are the consumer plug-in's baselines. They are no positions, so none is missing. */
    private static final int BASELINE_QUEUE_IDS = 1_000_000_000;

    /** Well above Tidemark's limit for a row name, and low enough that a request cannot become too large. */
    private static final int NAME_LENGTH_MAX = 1_024;

    private static final int WARNINGS_MAX = 20;
    private static final int GROUPS_MAX = 10;

    private final PluginLog logger;
    private final Notices notices;

    /** The reasons, by row name and queue id. */
    private final Map<String, Map<Integer, String>> rows = new HashMap<>();

    private int count;
    private int warnings;

    public SkippedPositions(PluginLog logger, Notices notices) {
        this.notices = notices;
        this.logger = logger;
    }

    public int count() {
        return count;
    }

    /** Returns some of the groups. */
    public List<String> groups() {
        return rows.keySet().stream()
                .map(RowNames::group)
                .distinct()
                .limit(GROUPS_MAX)
                .collect(Collectors.toList());
    }

    /** Returns why Tidemark lacks a row's skipped positions, by queue id. */
    public Map<Integer, String> reasons(String row) {
        return Collections.unmodifiableMap(rows.getOrDefault(row, Collections.emptyMap()));
    }

    /** Returns the rows without the positions that the protocol cannot express. */
    public static List<Row> sendable(List<Row> changes) {
        List<Row> sendable = new ArrayList<>(changes.size());
        for (Row row : changes) {
            if (row.key().length() > NAME_LENGTH_MAX) {
                continue;
            }
            boolean fits = row.size() == 0 || row.queueId(row.size() - 1) <= QUEUE_ID_MAX;
            Row valid = fits
                    ? row
                    : Rows.of(row.key(), row.replace(), Rows.positions(row).headMap(QUEUE_ID_MAX + 1));
            if (valid.replace() || valid.size() > 0) {
                sendable.add(valid);
            }
        }
        return sendable;
    }

    /** Records the result of writing the {@link #sendable} part of these rows. */
    public void record(List<Row> changes, List<RejectedOffset> rejections) {
        Map<String, Map<Integer, String>> reasons = new HashMap<>();
        for (RejectedOffset rejection : rejections) {
            reasons.computeIfAbsent(rejection.row, row -> new HashMap<>()).put(rejection.queueId, rejection.reason);
        }
        for (Row row : changes) {
            Map<Integer, String> before = reasons(row.key());
            Map<Integer, String> after = new HashMap<>(row.replace() ? Collections.emptyMap() : before);
            for (int i = 0; i < row.size(); i++) {
                String reason = reason(row, i, reasons.getOrDefault(row.key(), Collections.emptyMap()));
                if (reason == null) {
                    after.remove(row.queueId(i));
                } else if (after.put(row.queueId(i), reason) == null && !before.containsKey(row.queueId(i))) {
                    warn(row.key(), row.queueId(i), reason);
                }
            }
            count += after.size() - before.size();
            rows.compute(row.key(), (name, old) -> after.isEmpty() ? null : after);
        }
        if (!rows.isEmpty()) {
            notices.raise(
                    Notice.SKIPPED_POSITIONS,
                    "positions=" + count + " example="
                            + rows.keySet().iterator().next());
        }
    }

    private static @Nullable String reason(Row row, int i, Map<Integer, String> reasons) {
        if (row.queueId(i) >= BASELINE_QUEUE_IDS) {
            return null;
        }
        if (row.key().length() > NAME_LENGTH_MAX) {
            return "the topic or group name is too long";
        }
        if (row.queueId(i) > QUEUE_ID_MAX) {
            return "the queue id is above " + QUEUE_ID_MAX;
        }
        return reasons.isEmpty() ? null : reasons.getOrDefault(row.queueId(i), reasons.get(-1));
    }

    private void warn(String row, int queueId, String reason) {
        if (++warnings <= WARNINGS_MAX) {
            logger.warn("position " + row + " queueId=" + queueId + " is kept only in this broker: " + reason
                    + (warnings == WARNINGS_MAX ? " (further positions are only counted for up to a minute)" : ""));
        }
    }

    /** Schedules all skipped positions to be sent again, since Tidemark may have capacity for them by now. */
    public void retry(TableCopy copy) {
        rows.forEach((row, reasons) -> copy.resend(row, reasons.keySet()));
        warnings = 0;
    }
}
