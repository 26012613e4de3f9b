package io.tidemark.broker.sync.term;

import io.tidemark.broker.sync.lineage.DelayOffsets;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.DelayLevels;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.progress.HeldServices;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Makes the delivery of delayed messages wait while a new master loads, as {@code Gate} does for requests. A late offset is of
 * no use, because the broker redelivers all that is due within moments. The {@link HeldServices} wait with it. {@link #poll} and
 * {@link #release} are guarded by the {@code Replicator}.
 */
public final class HeldDelivery {
    public final HeldServices services;
    private final DelayLevels levels;
    private final boolean holds;
    private final PluginLog logger;

    /** Since when delivery has been held; null if it is not. */
    private @Nullable Long heldNanos;

    private volatile @Nullable DelayOffsets loaded;
    private volatile @Nullable DelayOffsets begun;

    private final AtomicBoolean merged = new AtomicBoolean();

    HeldDelivery(Broker broker, boolean holds, PluginLog logger) {
        this.levels = broker.delayLevels();
        this.services = new HeldServices(broker.ownServices(), holds);
        this.holds = holds;
        this.logger = logger;
    }

    /** Returns the broker's current offsets, or none while it does not deliver. */
    public DelayOffsets offsets() {
        return new DelayOffsets(levels.offsets());
    }

    /** Returns the offsets that the broker loaded when it last started to deliver, or null before that. */
    public @Nullable DelayOffsets loaded() {
        return loaded;
    }

    /** Returns the offsets at which the delivery began, or null before that. */
    public @Nullable DelayOffsets begun() {
        return begun;
    }

    /** Holds a delivery that is about to begin. Returns for how long it has been held, or -1 if it is not. */
    public long poll(long nowNanos) {
        if (levels.pollStart()) {
            loaded = offsets();
            heldNanos = holds && levels.hold() ? (Long) nowNanos : null;
            begun = heldNanos == null ? loaded : null;
            if (holds && heldNanos == null) {
                logger.warn(
                        "the delivery of delayed messages began before the plug-in could hold it, so it resumes at the"
                                + " broker's own offsets and may repeat messages. Check the broker for long pauses");
            }
        }
        return Math.max(heldNanos == null ? -1 : nowNanos - heldNanos, services.poll(nowNanos));
    }

    /** Lets a held delivery begin, at these offsets where they are higher than the broker's. */
    public void release(DelayOffsets proven) {
        if (heldNanos != null) {
            heldNanos = null;
            try {
                begun = offsets().max(proven);
            } finally {
                levels.release(proven.byLevel);
            }
        }
        services.release();
    }

    /** Reports a merge. Returns whether it is the first since the broker's start or promotion, which can take several terms. */
    public boolean countMerge() {
        return !merged.getAndSet(true);
    }

    /** Reports that the broker has become a slave, which delivers nothing. */
    public void stopped() {
        merged.set(false);
        loaded = null;
        begun = null;
        services.stopped();
    }
}
