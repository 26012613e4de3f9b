package io.tidemark.broker.sync.progress;

import io.tidemark.broker.sync.lineage.Cursors;
import io.tidemark.broker.sync.port.OwnService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes the broker's own services wait while a new master loads, and gives them the cursors that it takes. Guarded by the
 * {@code Replicator}, so that no cursor reaches a service after its term has ended. Only the accessors are thread-safe.
 */
public final class HeldServices {
    private final List<OwnService> services;

    /** Whether the services have yet to be told to wait. The first poll does that, so none waits unless it will be released. */
    private boolean mustHold;

    /** Since when a service has waited; null if none does. */
    private @Nullable Long heldNanos;

    private Cursors given = Cursors.NONE;
    private volatile @Nullable Cursors begun;

    public HeldServices(List<OwnService> services, boolean holds) {
        this.services = services;
        this.mustHold = holds;
    }

    List<OwnService> all() {
        return services;
    }

    Cursors current() {
        return Cursors.of(services, OwnService::cursor);
    }

    /** Returns the cursors at which the services were free to begin, or null before that. */
    @Nullable
    Cursors begun() {
        return begun;
    }

    /** Returns for how long a service has waited, or -1 if none does. */
    public long poll(long nowNanos) {
        if (mustHold) {
            mustHold = false;
            services.forEach(OwnService::holdStarts);
        }
        boolean waits = false;
        for (OwnService service : services) {
            waits |= service.isWaiting();
        }
        heldNanos = !waits ? null : heldNanos == null ? (Long) nowNanos : heldNanos;
        return heldNanos == null ? -1 : nowNanos - heldNanos;
    }

    /** Passes on the cursors that the master has taken so far. Does so only once, so that an operator can move a service back. */
    public void advance(Cursors taken) {
        if (!taken.equals(given)) {
            given = taken;
            services.forEach(service -> service.advance(taken.get(service)));
        }
    }

    /** Lets the waiting services begin. After an error, the next call goes on with the other services. */
    public void release() {
        for (OwnService service : services) {
            boolean waits = true;
            try {
                waits = service.isWaiting();
                if (waits) {
                    // A service may ignore a cursor that comes before its start.
                    service.advance(given.get(service));
                }
            } finally {
                if (waits) {
                    service.release();
                }
            }
        }
        if (begun == null) {
            begun = current().advancedTo(given);
        }
    }

    /** Reports that the broker has become a slave, whose log may be truncated. */
    public void stopped() {
        given = Cursors.NONE;
        begun = null;
    }
}
