package io.tidemark.broker.sync.lineage;

import org.jspecify.annotations.Nullable;

/** The broker's own progress, which belongs to no group and holds only for a log that has a later {@link Checkpoint}. Immutable. */
public final class OwnProgress {
    public static final OwnProgress NONE = new OwnProgress(DelayOffsets.NONE, Cursors.NONE);

    public final DelayOffsets delays;
    public final Cursors cursors;

    public OwnProgress(DelayOffsets delays, Cursors cursors) {
        this.delays = delays;
        this.cursors = cursors;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OwnProgress
                && ((OwnProgress) other).delays.equals(delays)
                && ((OwnProgress) other).cursors.equals(cursors);
    }

    @Override
    public int hashCode() {
        return 31 * delays.hashCode() + cursors.hashCode();
    }
}
