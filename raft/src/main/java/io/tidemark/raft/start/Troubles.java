package io.tidemark.raft.start;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/**
 * A node's active warnings, shown to users as {@code trouble}. Each subject has one line until its owner withdraws it.
 * Thread-safe.
 */
public final class Troubles {

    private final ConcurrentSkipListMap<String, String> lines = new ConcurrentSkipListMap<>();

    private final ConcurrentSkipListMap<String, Instant> certificateEnds = new ConcurrentSkipListMap<>();

    private final Function<Trouble, String> wording;

    /** Creates the warnings of a node, with the function that turns the store's facts into a line for operators. */
    public Troubles(Function<Trouble, String> wording) {
        this.wording = wording;
    }

    /** Creates warnings that no operator reads, as in a check of the settings. They show the bare facts. */
    public Troubles() {
        this(Trouble::toString);
    }

    /** Returns the line for these facts, to report and to log. */
    public String line(Trouble trouble) {
        return wording.apply(trouble);
    }

    /** Records when a subject's certificate expires, which is a warning to come. */
    public void certificateEnds(String subject, Instant end) {
        certificateEnds.put(subject, end);
    }

    /** Returns when the first certificate expires, in milliseconds since the epoch; 0 without TLS. */
    public long certificatesEndMillis() {
        return certificateEnds.values().stream()
                .mapToLong(Instant::toEpochMilli)
                .min()
                .orElse(0);
    }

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
