package io.tidemark.history.store;

import io.tidemark.core.codec.ByteReader;
import io.tidemark.core.codec.ByteWriter;
import io.tidemark.history.AsOf;

/** The entries after one state of the table, up to and including a later state. */
record Span(Mark from, Mark to) {

    /** Contains no state. */
    static final Span NONE = new Span(new Mark(1, 0), Mark.ORIGIN);

    static Span read(ByteReader in) {
        return new Span(Mark.read(in), Mark.read(in));
    }

    void write(ByteWriter out) {
        from.write(out);
        to.write(out);
    }

    boolean hasEntry(long index) {
        return from.index() < index && index <= to.index();
    }

    boolean hasState(long index) {
        return from.index() <= index && index <= to.index();
    }

    boolean hasState(AsOf point) {
        // The entry after the span can have the same time as its last entry.
        return point.isRevision()
                ? hasState(point.value())
                : (from.index() == 0 || from.timeMillis() <= point.value()) && point.value() < to.timeMillis();
    }

    /** Returns the common part, which is {@linkplain #isValid invalid} if there is none. */
    Span intersect(Span other) {
        return new Span(from.later(other.from), to.earlier(other.to));
    }

    boolean isValid() {
        return from.index() <= to.index();
    }
}
