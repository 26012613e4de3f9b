package io.tidemark.server.remoting;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits the memory that slow clients hold across all connections: partial frames and unread responses. When the total
 * exceeds the limit, the connections that have been stalled longest are closed, so that slow clients cannot lock out
 * new clients. Thread-safe.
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

    private void change(Share changed, long now) {
        List<Share> surplus = new ArrayList<>();
        synchronized (this) {
            if (changed.ended) {
                return;
            }
            keep(changed, now);
            while (bytes > bytesMax) {
                Share longest = shares.iterator().next();
                keep(longest, 0);
                longest.ended = true;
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

    /** The stalled bytes of one connection. Its methods are called only on that connection's event loop. */
    final class Share {

        private final Runnable disconnect;

        /** Bytes counted for this share; guarded by the enclosing instance. */
        private long kept;

        /** Whether the connection is being closed, so that updates are ignored; guarded by the enclosing instance. */
        private boolean ended;

        private boolean holding;

        private Share(Runnable disconnect) {
            this.disconnect = disconnect;
        }

        /** Returns whether the last value passed to {@link #set} was positive. */
        boolean holdsBytes() {
            return holding;
        }

        /** Updates the number of bytes that the connection holds. */
        void set(long now) {
            if (holding || now > 0) {
                holding = now > 0;
                change(this, now);
            }
        }
    }
}
