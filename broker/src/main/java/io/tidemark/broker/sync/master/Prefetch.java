package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Uses the time that RocketMQ takes to start. The first request of a cold JVM is slow, and a broker at a new address must first
 * watch the old claim. It only reads, because the broker may still fail to lock its store.
 */
public final class Prefetch {
    private Prefetch() {}

    /** Returns a standby with the offsets that a silent master at another address has left, if the log proves them, or null. */
    public static @Nullable Standby read(Context context) {
        try (Tidemark tidemark = context.connect()) {
            MasterClaim claim = tidemark.describeClaim();
            boolean isOrphaned = claim.idleMillis >= ClaimAcquirer.DEAD_MILLIS
                    && !claim.owner.equals(context.store.broker.address());
            StoredState state = isOrphaned && context.control.changesOffsets && claim.masterEpoch() == 0
                    ? StoredState.read(tidemark, claim)
                    : null;
            if (state == null || !Standby.isProven(state, context.store.log)) {
                return null;
            }
            Standby standby = new Standby(context.store, context.environment, null);
            standby.receive(state, true);
            return standby;
        } catch (IOException e) {
            context.logger.info("Tidemark is not reachable yet: " + e.getMessage());
            return null;
        }
    }
}
