package io.tidemark.server.remoting;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits the memory that slow clients hold across all connections: partial frames, and responses that are queued or
 * unread. When the total exceeds the limit, the connections that have been stalled longest are closed, so that slow
 * clients cannot lock out new clients. Thread-safe.
 */
final class StalledBytes {

    private final long bytesMax;

    /** The shares that hold any bytes, longest stalled first; guarded by this. */
    private final Set<Share> shares = new LinkedHashSet<>();

    /** Total bytes of all shares; guarded by this. */
    private long bytes;

    StalledBytes(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** @param disconnect closes the connection, which frees its memory; may be called on any thread */
    Share share(Runnable disconnect) {
        return new Share(disconnect);
    }

    synchronized long bytes() {
        return bytes;
    }

    private void change(Share changed, long difference) {
        List<Share> surplus = new ArrayList<>();
        synchronized (this) {
            if (changed.ended) {
                return;
            }
            keep(changed, changed.kept + difference);
            while (bytes > bytesMax) {
                Share longest = shares.iterator().next();
                longest.end();
                surplus.add(longest);
            }
        }
        surplus.forEach(share -> share.disconnect.run());
    }

    private void keep(Share share, long now) {
        bytes += now - share.kept;
        share.kept = now;
        if (now == 0) {
            shares.remove(share);
        } else {
            shares.add(share);
        }
    }

    /** Stalled bytes of one connection. Its owner updates it either with {@link #set} or with {@link #add}. */
    final class Share {

        private final Runnable disconnect;

        /** Bytes counted for this share; guarded by the enclosing instance. */
        private long kept;

        /** Whether the connection is being closed, so that updates are ignored; guarded by the enclosing instance. */
        private boolean ended;

        /** The last value passed to {@link #set}. Accessed only by the connection's event loop. */
        private long lastSet;

        private Share(Runnable disconnect) {
            this.disconnect = disconnect;
        }

        /** Returns whether the last value passed to {@link #set} was positive. */
        boolean holdsBytes() {
            return lastSet > 0;
        }

        /** Sets the number of bytes that the connection holds. Only for the connection's event loop. */
        void set(long now) {
            long difference = now - lastSet;
            lastSet = now;
            add(difference);
        }

        /** Adds to the number of bytes that the connection holds. Thread-safe. */
        void add(long difference) {
            if (difference != 0) {
                change(this, difference);
            }
        }

        /** Stops counting this share, and ignores later updates. Thread-safe. */
        void end() {
            synchronized (StalledBytes.this) {
                keep(this, 0);
                ended = true;
            }
        }
    }
}
