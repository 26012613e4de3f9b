package io.tidemark.broker.sync.table;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.wire.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The offsets that Tidemark has, or is about to get. Comparing them with the broker's table finds every change, whichever
 * part of the broker made it. The difference is also the whole backlog, so an outage costs no memory. Not thread-safe.
 */
public final class TableCopy {
    /** Stands for a value that differs from every offset, so that the next comparison reports the position. */
    private static final long UNSENT = Long.MIN_VALUE;

    private final BrokerOffsets offsets;
    private final Map<String, Entry> rows = new HashMap<>();

    /** Positions whose changes are not reported: row name to queue ids. */
    private final Map<String, Set<Integer>> held = new HashMap<>();

    private final BrokerOffsets.Changes tableChanges;

    /** The rows that differed in the last comparison of all rows, or have changed in this copy since. Null before the first. */
    private @Nullable Set<String> suspects;

    private int positions;

    /** Copies a row of the broker's table, given its name. */
    private BiFunction<String, @Nullable Map<Integer, Long>, SortedMap<Integer, Long>> reader =
            (name, live) -> Rows.valid(live);

    private Consumer<String> onRewind = name -> {};

    /** One row, with its queue ids in ascending order. */
    private static final class Entry {
        final int[] queueIds;
        final long[] offsets;

        /** Whether the next comparison reports the whole row. */
        boolean resend;

        Entry(int size) {
            queueIds = new int[size];
            offsets = new long[size];
        }

        Entry(SortedMap<Integer, Long> positions) {
            this(positions.size());
            int i = 0;
            for (Map.Entry<Integer, Long> position : positions.entrySet()) {
                queueIds[i] = position.getKey();
                offsets[i++] = position.getValue();
            }
        }

        Entry(Row row) {
            this(row.size());
            Arrays.setAll(queueIds, row::queueId);
            Arrays.setAll(offsets, row::offset);
        }

        SortedMap<Integer, Long> toMap() {
            SortedMap<Integer, Long> positions = new TreeMap<>();
            for (int i = 0; i < queueIds.length; i++) {
                positions.put(queueIds[i], offsets[i]);
            }
            return positions;
        }

        boolean isAheadOf(Map<Integer, Long> now) {
            for (int i = 0; i < queueIds.length; i++) {
                if (now.getOrDefault(queueIds[i], -1L) < offsets[i]) {
                    return true;
                }
            }
            return false;
        }

        boolean matches(Map<Integer, Long> live) {
            if (resend || live.size() != queueIds.length) {
                return false;
            }
            for (int i = 0; i < queueIds.length; i++) {
                Long offset = live.get(queueIds[i]);
                if (offset == null || offset != offsets[i]) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Creates an empty copy. */
    public TableCopy(BrokerOffsets offsets) {
        this.offsets = offsets;
        this.tableChanges = offsets.changes();
    }

    /** Returns a copy of the broker's current table. */
    public static TableCopy of(BrokerOffsets offsets) {
        TableCopy copy = new TableCopy(offsets);
        offsets.rows().forEach((name, live) -> {
            if (RowNames.isReplicated(name) && !copy.putIfDense(name, live)) {
                copy.put(name, copy.current(name));
            }
        });
        copy.suspects = new HashSet<>();
        return copy;
    }

    /** Copies a row without sorting if its queue ids are 0 to size - 1, as in nearly all rows. */
    private boolean putIfDense(String name, Map<Integer, Long> live) {
        Entry entry = new Entry(live.size());
        for (int queueId = 0; queueId < entry.queueIds.length; queueId++) {
            Long offset = live.get(queueId);
            if (offset == null || offset < 0) {
                return false;
            }
            entry.queueIds[queueId] = queueId;
            entry.offsets[queueId] = offset;
        }
        put(name, entry);
        return true;
    }

    /** Makes comparisons read the broker's rows through a function, which gets a row's name and its live content. */
    public void readThrough(BiFunction<String, @Nullable Map<Integer, Long>, SortedMap<Integer, Long>> next) {
        reader = next;
    }

    /** Makes each comparison report the rows in which an offset has moved back or is gone. */
    public void onRewind(Consumer<String> listener) {
        onRewind = listener;
    }

    public int positions() {
        return positions;
    }

    public List<String> names() {
        return new ArrayList<>(rows.keySet());
    }

    /** Returns the content of a copy in which no position is marked as unsent. */
    public List<Row> rows() {
        List<Row> all = new ArrayList<>(rows.size());
        rows.forEach((name, entry) -> all.add(new Row(name, false, entry.queueIds, entry.offsets)));
        return all;
    }

    /** Compares all rows, updates the copy and returns the changes by row name. */
    public Map<String, Row> takeChanges() {
        return takeChanges(differingRows());
    }

    /** Compares the named rows, updates the copy and returns the changes by row name. */
    public Map<String, Row> takeChanges(Collection<String> names) {
        Map<String, Row> changes = new LinkedHashMap<>();
        for (String name : names) {
            Map<Integer, Long> live = offsets.rows().get(name);
            Entry known = rows.get(name);
            if (known != null && live != null && known.matches(live)) {
                continue;
            }
            SortedMap<Integer, Long> now = current(name);
            Row change = change(name, now);
            if (change != null) {
                changes.put(name, change);
                put(name, now);
            }
        }
        return changes;
    }

    /** Returns the number of positions that {@link #takeChanges()} would report, counting a deleted row as one. */
    public int countChanges() {
        return changes().values().stream()
                .mapToInt(change -> Math.max(1, change.size()))
                .sum();
    }

    /** Compares all rows, and returns the changes by row name. Leaves the copy as it is. */
    public Map<String, Row> changes() {
        Map<String, Row> changes = new HashMap<>();
        for (String name : differingRows()) {
            Row change = change(name, current(name));
            if (change != null) {
                changes.put(name, change);
            }
        }
        return changes;
    }

    private List<String> differingRows() {
        Set<String> changed = tableChanges.take();
        List<String> names = changed == null || suspects == null || changed.size() > rows.size() / 2
                ? compareAll()
                : Stream.concat(suspects.stream(), changed.stream())
                        .filter(this::differs)
                        .distinct()
                        .collect(Collectors.toList());
        suspects = new HashSet<>(names);
        return names;
    }

    private boolean differs(String name) {
        Map<Integer, Long> live = offsets.rows().get(name);
        Entry known = rows.get(name);
        return known == null ? live != null && RowNames.isReplicated(name) : live == null || !known.matches(live);
    }

    /** Returns a row of this copy that the caller is about to change. */
    private @Nullable Entry edit(String name) {
        if (suspects != null) {
            suspects.add(name);
        }
        return rows.get(name);
    }

    private List<String> compareAll() {
        List<String> names = new ArrayList<>();
        Map<String, ? extends Map<Integer, Long>> table = offsets.rows();
        int found = 0;
        for (Map.Entry<String, ? extends Map<Integer, Long>> live : table.entrySet()) {
            Entry known = rows.get(live.getKey());
            found += known == null ? 0 : 1;
            if (known == null ? RowNames.isReplicated(live.getKey()) : !known.matches(live.getValue())) {
                names.add(live.getKey());
            }
        }
        if (found != rows.size()) {
            rows.keySet().stream().filter(name -> !table.containsKey(name)).forEach(names::add);
        }
        return names;
    }

    /** Returns the broker's row, in which held positions keep the copy's values. */
    private SortedMap<Integer, Long> current(String name) {
        SortedMap<Integer, Long> now = reader.apply(name, offsets.rows().get(name));
        for (int queueId : held.getOrDefault(name, Collections.emptySet())) {
            Long known = get(name, queueId);
            if (known != null && known != UNSENT) {
                now.replace(queueId, known);
            }
        }
        return now;
    }

    private @Nullable Row change(String name, SortedMap<Integer, Long> now) {
        Entry known = rows.get(name);
        if (known != null && known.isAheadOf(now)) {
            onRewind.accept(name);
        }
        SortedMap<Integer, Long> changed = new TreeMap<>(now);
        for (int i = 0; known != null && i < known.queueIds.length; i++) {
            if (known.resend || !now.containsKey(known.queueIds[i])) {
                return Rows.of(name, true, now);
            }
            changed.remove(known.queueIds[i], known.offsets[i]);
        }
        return changed.isEmpty() ? null : Rows.of(name, false, changed);
    }

    /** Returns a position's offset in the copy, or null if the copy lacks the position. */
    public @Nullable Long get(String name, int queueId) {
        Entry known = rows.get(name);
        int at = known == null ? -1 : Arrays.binarySearch(known.queueIds, queueId);
        return known == null || at < 0 ? null : known.offsets[at];
    }

    /** Whether the copy's row has exactly these offsets. */
    public boolean hasAll(Row row) {
        Entry known = rows.get(row.key());
        Entry other = new Entry(row);
        return known != null
                && Arrays.equals(known.queueIds, other.queueIds)
                && Arrays.equals(known.offsets, other.offsets);
    }

    /** Returns a row of the copy, which is empty if the copy lacks the row. */
    public SortedMap<Integer, Long> row(String name) {
        Entry known = rows.get(name);
        return known == null ? new TreeMap<>() : known.toMap();
    }

    /** Records the whole content of a row in Tidemark. A row without positions does not exist. */
    public void put(String name, SortedMap<Integer, Long> content) {
        put(name, new Entry(content));
    }

    /** Records a row that was listed from Tidemark, and returns whether the broker's row is the same. */
    public boolean putListed(Row listed) {
        Entry entry = new Entry(listed);
        put(listed.key(), entry);
        Map<Integer, Long> live = offsets.rows().get(listed.key());
        return live != null && entry.matches(live);
    }

    private void put(String name, Entry entry) {
        edit(name);
        Entry old = entry.queueIds.length == 0 ? rows.remove(name) : rows.put(name, entry);
        positions += entry.queueIds.length - (old == null ? 0 : old.queueIds.length);
    }

    /** Records one position, or its absence. */
    public void set(String name, int queueId, @Nullable Long offset) {
        Entry known = edit(name);
        int at = known == null ? -1 : Arrays.binarySearch(known.queueIds, queueId);
        if (known != null && at >= 0 && offset != null) {
            known.offsets[at] = offset;
            return;
        }
        if (known != null && offset != null && -at - 1 == known.queueIds.length) {
            // Rows are filled in ascending order.
            Entry longer = new Entry(known.queueIds.length + 1);
            System.arraycopy(known.queueIds, 0, longer.queueIds, 0, known.queueIds.length);
            System.arraycopy(known.offsets, 0, longer.offsets, 0, known.queueIds.length);
            longer.queueIds[known.queueIds.length] = queueId;
            longer.offsets[known.queueIds.length] = offset;
            put(name, longer);
            return;
        }
        SortedMap<Integer, Long> content = row(name);
        content.compute(queueId, (same, old) -> offset);
        put(name, content);
    }

    /** Records some positions of a row in Tidemark. */
    public void update(String name, Map<Integer, Long> changed) {
        Entry known = rows.get(name);
        SortedMap<Integer, Long> content = row(name);
        content.putAll(changed);
        put(name, content);
        if (known != null && known.resend) {
            resendRow(name);
        }
    }

    /** Makes the next comparison report these positions, even if they are unchanged. */
    public void resend(String name, Collection<Integer> queueIds) {
        Entry known = edit(name);
        for (int queueId : queueIds) {
            int at = known == null ? -1 : Arrays.binarySearch(known.queueIds, queueId);
            if (known != null && at >= 0) {
                known.offsets[at] = UNSENT;
            }
        }
    }

    /** Makes the next comparison report the whole row as a replacement, if the copy has the row. */
    public void resendRow(String name) {
        Entry known = edit(name);
        if (known != null) {
            known.resend = true;
        }
    }

    /** Makes the next comparison report again what this change reported. */
    public void markUnsent(Row change) {
        if (!change.replace()) {
            resend(change.key(), Rows.positions(change).keySet());
            return;
        }
        if (!rows.containsKey(change.key())) {
            // A deleted row needs an entry to be reported.
            update(change.key(), Collections.singletonMap(0, UNSENT));
        }
        resendRow(change.key());
    }

    /** Returns the positions whose changes are not reported, by row name. The caller may modify the map and its sets. */
    public Map<String, Set<Integer>> held() {
        return held;
    }
}
