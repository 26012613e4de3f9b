package io.tidemark.history.store;

import io.tidemark.core.codec.ByteReader;
import io.tidemark.core.codec.ByteWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The ranges of the log for which a store has every event. Immutable.
 *
 * @param floor history before this state has been deleted, and must not be copied from other nodes again
 * @param spans ascending, not below the floor, and separated by gaps
 */
record RecordedSpans(Mark floor, List<Span> spans) {
    /*
     * A store records the ranges of the log for which it has every event. The writer fsyncs that record whenever the node saves a snapshot
     * or a file that it can start from. A restart replays the log from there, and writing an entry again changes nothing. A start uses
     * such a file only after that fsync, and a snapshot waits up to 8 s for its events. A gap arises when:
     *
     * - the writer takes longer than that, and the node crashes before it has caught up;
     * - the node installs a snapshot, or its store was closed or deleted;
     * - more than 16 MiB of events, or two large samples, wait for the writer. If the table takes more than a third of the heap, only one
     *   sample may wait;
     * - one entry changes more than 1,048,576 positions. That entry cannot be undone, and no node can fill its gap.
     *
     * After a gap, the node samples all positions and continues. It copies the missing range from the other nodes over the Raft port,
     * newest first, up to 6 hours at a time. Until then, reads of that range report complete: false. A read without a start time is
     * complete if there is no gap after the start of the history, and another node has confirmed that it has nothing older. An operation
     * counts as incomplete if one of its entries is within 10 minutes of a gap or of expired history.
     */

    static final RecordedSpans EMPTY = new RecordedSpans(Mark.ORIGIN, List.of());

    static RecordedSpans read(ByteReader in) {
        RecordedSpans coverage = new RecordedSpans(Mark.read(in), List.of());
        for (long left = in.varint(); left > 0; left--) {
            coverage = coverage.with(Span.read(in));
        }
        return coverage;
    }

    void write(ByteWriter out) {
        floor.write(out);
        out.varint(spans.size());
        spans.forEach(span -> span.write(out));
    }

    /** Adds a span, and merges it with those that it touches. */
    RecordedSpans with(Span added) {
        Span merged = new Span(added.from().later(floor), added.to());
        if (!merged.isValid()) {
            return this;
        }
        List<Span> result = new ArrayList<>();
        for (Span span : spans) {
            if (span.intersect(merged).isValid()) {
                merged = new Span(span.from().earlier(merged.from()), span.to().later(merged.to()));
            } else {
                result.add(span);
            }
        }
        result.add(merged);
        result.sort(Comparator.comparingLong(span -> span.from().index()));
        return new RecordedSpans(floor, List.copyOf(result));
    }

    /** Raises the floor. */
    RecordedSpans from(Mark newFloor) {
        RecordedSpans cut = new RecordedSpans(floor.later(newFloor), List.of());
        for (Span span : spans) {
            cut = cut.with(span);
        }
        return cut;
    }

    RecordedSpans within(Span range) {
        return new RecordedSpans(
                floor,
                spans.stream().map(range::intersect).filter(Span::isValid).toList());
    }

    /** Returns the missing ranges between the floor and the last span, newest first. */
    List<Span> missing() {
        List<Span> missing = new ArrayList<>();
        Mark end = floor;
        for (Span span : spans) {
            if (end.index() < span.from().index()) {
                missing.add(0, new Span(end, span.from()));
            }
            end = span.to();
        }
        return missing;
    }

    /** Returns the time at which the first span begins, or 0 if there is none. */
    long knownSinceMillis() {
        return spans.isEmpty() ? 0 : spans.get(0).from().timeMillis();
    }

    Optional<Span> find(Predicate<Span> wanted) {
        return spans.stream().filter(wanted).findFirst();
    }

    boolean has(Predicate<Span> wanted) {
        return spans.stream().anyMatch(wanted);
    }
}
