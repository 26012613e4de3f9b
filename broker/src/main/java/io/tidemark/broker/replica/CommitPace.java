package io.tidemark.broker.replica;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Shows whether one group of pull consumers commits after each poll, or on a timer. No request says which, so this
 * compares samples of the group's offsets. A group counts as late until it has been seen to be prompt. Not thread-safe.
 */
public final class CommitPace {
    /** Two intervals between samples, and some slack. The clients' timers take 5 s. */
    private static final long PROMPT_MILLIS = 1_200;

    /** A timer can fire just after a message by chance, but hardly this often in a row. */
    private static final int PROMPT_SAMPLES_MIN = 5;

    private final Fetched fetched;
    private final Map<String, Map<Integer, Position>> rows = new HashMap<>();

    /** The samples with a commit since the last one with a late commit, up to {@link #PROMPT_SAMPLES_MIN}. */
    private int promptSamples;

    private long sampledMillis;

    /** How far consumers have read. */
    public interface Fetched {
        /** Returns the offset after the last message that the group may have pulled. */
        long offset(String row, int queueId);
    }

    private static final class Position {
        long committed;

        /** When the position last moved, or had nothing to commit. */
        long settledMillis;

        Position(long committed, long settledMillis) {
            this.committed = committed;
            this.settledMillis = settledMillis;
        }
    }

    public CommitPace(Fetched fetched) {
        this.fetched = fetched;
    }

    /** Sets the group's rows. */
    public void follow(Set<String> names) {
        rows.keySet().retainAll(names);
        names.forEach(name -> rows.computeIfAbsent(name, absent -> new HashMap<>()));
    }

    /** Compares the broker's table with the last sample. Only commits count, so an idle or stuck group keeps its pace. */
    public void sample(Map<String, ? extends Map<Integer, Long>> table, long nowMillis) {
        // The earliest moment since which a new commit may have been due.
        long dueMillis = Long.MAX_VALUE;
        for (Map.Entry<String, Map<Integer, Position>> row : rows.entrySet()) {
            Map<Integer, Long> offsets = table.get(row.getKey());
            if (offsets == null) {
                row.getValue().clear();
                continue;
            }
            for (Map.Entry<Integer, Long> queue : offsets.entrySet()) {
                long committed = queue.getValue();
                Position position =
                        row.getValue().computeIfAbsent(queue.getKey(), absent -> new Position(committed, nowMillis));
                if (committed > position.committed) {
                    dueMillis = Math.min(dueMillis, position.settledMillis);
                }
                if (committed != position.committed || fetched.offset(row.getKey(), queue.getKey()) <= committed) {
                    position.committed = committed;
                    position.settledMillis = nowMillis;
                }
            }
        }
        // The commit came between two samples. If this one is delayed, neither case may be certain.
        if (dueMillis < sampledMillis - PROMPT_MILLIS) {
            promptSamples = 0;
        } else if (dueMillis != Long.MAX_VALUE && dueMillis >= nowMillis - PROMPT_MILLIS) {
            promptSamples = Math.min(promptSamples + 1, PROMPT_SAMPLES_MIN);
        }
        sampledMillis = nowMillis;
    }

    public boolean isPrompt() {
        return promptSamples == PROMPT_SAMPLES_MIN;
    }

    /** Returns whether a sample has found an offset of the group. */
    public boolean hasPositions() {
        return rows.values().stream().anyMatch(positions -> !positions.isEmpty());
    }

    /** Returns the messages that the group has fetched beyond the commits of the last sample. */
    public long uncommitted() {
        long messages = 0;
        for (Map.Entry<String, Map<Integer, Position>> row : rows.entrySet()) {
            for (Map.Entry<Integer, Position> queue : row.getValue().entrySet()) {
                messages += Math.max(0, fetched.offset(row.getKey(), queue.getKey()) - queue.getValue().committed);
            }
        }
        return messages;
    }
}
