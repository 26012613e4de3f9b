package io.tidemark.raft.start;

import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A node's active warnings, shown to users as {@code trouble}. Each subject has one line until its owner withdraws it.
 * Thread-safe.
 */
public final class Troubles {

    private final ConcurrentSkipListMap<String, String> lines = new ConcurrentSkipListMap<>();

    /** Raises a warning, replacing any earlier warning for this subject. */
    public void report(String subject, String line) {
        lines.put(subject, line);
    }

    /** Clears the warning for this subject. */
    public void withdraw(String subject) {
        lines.remove(subject);
    }

    /** Whether this subject has an active warning. */
    public boolean isReported(String subject) {
        return lines.containsKey(subject);
    }

    /** Returns all warnings, ordered by subject. */
    public List<String> lines() {
        return List.copyOf(lines.values());
    }
}
