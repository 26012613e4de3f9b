package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.wire.Claim;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a master may take its broker's claim, and takes it. RocketMQ's epoch decides where there is one.
 * Otherwise a master does not take the claim from another master that is alive, and does not take back a claim that it
 * lost to another master. Not thread-safe.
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

    private final OwnStore store;
    private final Environment environment;
    private final Role role;
    private final long session;

    /** The last token that this claimant held, or 0. */
    private long token;

    /** The cluster that issued {@link #token}. */
    private String clusterId = "";

    /** When this claimant first had to wait for another holder. */
    private @Nullable Long contestedNanos;

    /** The other holder's claim as first seen in its present state, and when that was. */
    private @Nullable Claim watched;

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
    }

    boolean holds(Claim claim) {
        return claim.session == session;
    }

    /** Whether another holder has missed a heartbeat, or RocketMQ has given up on it. */
    boolean seemsSilent(Claim claim) {
        return role.isActing() || claim.idleMillis >= Publisher.HEARTBEAT_MILLIS;
    }

    /** Whether this claimant only waits to be sure that another holder is dead. */
    boolean awaitsSilentHolder() {
        return watched != null && !sawWrite && token == 0;
    }

    /** Takes the claim if that is allowed, and returns the claim as it is afterwards. */
    Claim claim(Tidemark tidemark, Claim current) throws IOException {
        Claim claim = current;
        if (!holds(claim) && mayTake(claim, tidemark.clusterId().equals(clusterId))) {
            tidemark.claim(claim.token, role.epoch, store.broker.address(), session, role.isActing());
            claim = tidemark.describeClaim();
        }
        if (holds(claim)) {
            token = claim.token;
            clusterId = tidemark.clusterId();
        }
        return claim;
    }

    private boolean mayTake(Claim claim, boolean sameCluster) {
        if (claim.token == 0 || claim.epoch != role.epoch) {
            return claim.epoch <= role.epoch;
        }
        if (claim.acting && !role.isActing()) {
            return true;
        }
        if (role.isActing()) {
            // RocketMQ chose this slave because the master is gone, and the master takes the claim back if it returns.
            return claim.idleMillis >= DEAD_MILLIS || claim.owner.equals(store.broker.address());
        }
        boolean hasOwnAddress = claim.owner.equals(store.broker.address());
        // A claim that is no newer than this claimant's own means that Tidemark was restored from a backup.
        if (token == 0 ? hasOwnAddress : claim.token <= token) {
            return true;
        }
        // So can a higher token, if it is from another cluster or from an earlier process at this address.
        if (token != 0 && sameCluster && !hasOwnAddress) {
            return false;
        }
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
        return !hasRival && claim.idleMillis >= DEAD_MILLIS && now - watchedNanos >= WATCHED_NANOS;
    }

    /** Reports that Tidemark was unreachable, which may have silenced the holder too. */
    void interrupted() {
        watched = null;
    }
}
