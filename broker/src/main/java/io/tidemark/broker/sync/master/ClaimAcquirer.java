package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a master may take its broker's claim, and takes it. A higher epoch takes it at once. Otherwise a
 * master does not take the claim from another master that is alive, and a fixed master does not take back a claim that it lost
 * to another fixed master. Not thread-safe.
 */
final class ClaimAcquirer {
    /**
     * How long a holder must not have written to count as dead. A live holder writes at least its heartbeats.
     */
    static final long DEAD_MILLIS = Publisher.HEARTBEAT_MILLIS + 1_000;

    /**
     * How long a new master must itself see the holder silent. The holder's idle time alone is no proof, because it includes
     * outages of Tidemark and the difference between two nodes' clocks.
     */
    static final long WATCHED_NANOS = TimeUnit.MILLISECONDS.toNanos(Publisher.HEARTBEAT_MILLIS);

    /** How long after a new master's arrival a write of the holder shows that both are alive. */
    private static final long CONTEST_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** How long a master must see a holder with a higher epoch silent. A deposed master learns of its successor sooner. */
    private static final long OUTRANKED_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The same for a master that has had the claim, and so is most likely deposed. Its successor has time to restart. */
    private static final long DEPOSED_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final OwnStore store;
    private final Environment environment;
    private final Role role;
    private final long session;

    /** The session for a claim that must keep a higher epoch than this master's. */
    private final long sessionWithEpoch;

    /** The last token that this claimant held, or 0. */
    private long token;

    /** The cluster that issued {@link #token}. */
    private String clusterId = "";

    /** When this claimant first had to wait for another holder. */
    private @Nullable Long contestedNanos;

    /** The other holder's claim as first seen in its present state, and when that was. */
    private @Nullable MasterClaim watched;

    private long watchedNanos;
    /** Whether the other holder has kept writing, so that the claim is not this broker's to take. */
    private boolean hasRival;

    /** Whether the other holder has written at all while this claimant watched. */
    private boolean sawWrite;

    ClaimAcquirer(OwnStore store, Environment environment, Role role) {
        this.store = store;
        this.environment = environment;
        this.role = role;
        this.session = 1 + (environment.random() >>> 2);
        this.sessionWithEpoch = MasterClaim.sessionWithEpoch(role.epoch, session);
    }

    boolean holds(MasterClaim claim) {
        return claim.session == session || claim.session == sessionWithEpoch;
    }

    /** Whether another holder has missed a heartbeat, or RocketMQ has given up on it. */
    boolean seemsSilent(MasterClaim claim) {
        return claim.masterEpoch() >= role.epoch && (role.isActing() || claim.idleMillis >= Publisher.HEARTBEAT_MILLIS);
    }

    /** Whether this claimant only waits to be sure that another holder is dead. */
    boolean awaitsSilentHolder() {
        return watched != null && !sawWrite && token == 0;
    }

    /** Takes the claim if that is allowed, and returns the claim as it is afterwards. */
    MasterClaim claim(Tidemark tidemark, MasterClaim current) throws IOException {
        MasterClaim claim = current;
        if (!holds(claim) && mayTake(claim, tidemark.clusterId().equals(clusterId))) {
            // The nodes never let a claim's epoch fall.
            tidemark.claim(
                    claim.token,
                    Math.max(claim.epoch, role.epoch),
                    store.broker.address(),
                    claim.epoch > role.epoch ? sessionWithEpoch : session,
                    role.isActing());
            claim = tidemark.describeClaim();
        }
        if (holds(claim)) {
            token = claim.token;
            clusterId = tidemark.clusterId();
        }
        return claim;
    }

    private boolean mayTake(MasterClaim claim, boolean sameCluster) {
        long epoch = claim.masterEpoch();
        if (claim.token == 0 || epoch < role.epoch) {
            return true;
        }
        boolean hasOwnAddress = claim.owner.equals(store.broker.address());
        if (token == 0 && hasOwnAddress) {
            return true;
        }
        if (epoch > role.epoch) {
            // Either this master has been deposed, or RocketMQ's epochs have started again. Only time tells which.
            return watchSilence(claim) >= (token == 0 ? OUTRANKED_NANOS : DEPOSED_NANOS) && isDead(claim);
        }
        if (claim.acting && !role.isActing()) {
            return true;
        }
        if (role.isActing()) {
            // RocketMQ chose this slave because the master is gone, and the master takes the claim back if it returns.
            return isDead(claim) || hasOwnAddress;
        }
        // A claim that is no newer than this claimant's own means that Tidemark was restored from a backup.
        if (token != 0 && claim.token <= token) {
            return true;
        }
        boolean isFixed = role.epoch == 0;
        // So can a higher token, if it is from another cluster or from an earlier process at this address.
        if (isFixed && token != 0 && sameCluster && !hasOwnAddress) {
            return false;
        }
        return watchSilence(claim) >= WATCHED_NANOS && isDead(claim) && !(isFixed && hasRival);
    }

    private static boolean isDead(MasterClaim claim) {
        return claim.idleMillis >= DEAD_MILLIS;
    }

    /** Returns for how many nanoseconds this claimant has seen the claim unchanged. */
    private long watchSilence(MasterClaim claim) {
        long now = environment.nanos();
        if (contestedNanos == null) {
            contestedNanos = now;
        }
        if (watched == null || watched.token != claim.token || watched.sequence != claim.sequence) {
            hasRival |= watched != null && now - contestedNanos >= CONTEST_NANOS;
            sawWrite |= watched != null;
            watched = claim;
            watchedNanos = now;
        }
        return now - watchedNanos;
    }

    /** Reports that Tidemark was unreachable, which may have silenced the holder too. */
    void interrupted() {
        watched = null;
    }
}
