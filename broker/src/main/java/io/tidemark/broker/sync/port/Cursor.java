package io.tidemark.broker.sync.port;

import org.jspecify.annotations.Nullable;

/** How far an {@link OwnService} has come, as two numbers that grow with its work and hold only together. Immutable. */
public final class Cursor {
    /** The cursor of a service that has done nothing. */
    public static final Cursor START = new Cursor(0, 0);

    public final long first;
    public final long second;

    public Cursor(long first, long second) {
        this.first = first;
        this.second = second;
    }

    /** Whether a service at this cursor has done all that the other cursor stands for. */
    public boolean covers(Cursor other) {
        return first >= other.first && second >= other.second;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Cursor && ((Cursor) other).first == first && ((Cursor) other).second == second;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(first) + Long.hashCode(second);
    }

    @Override
    public String toString() {
        return first + ":" + second;
    }
}
