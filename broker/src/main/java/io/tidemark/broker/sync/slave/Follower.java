package io.tidemark.broker.sync.slave;

import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.table.StoredOffsets;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.wire.Diagnosis;
import io.tidemark.broker.wire.FeedPage;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Feeds a slave's {@link Standby} from Tidemark. Belongs to the thread {@code tidemark-standby}, except for {@link #close} and the failures. */
final class Follower {
    private static final int WAIT_MILLIS = 500;

    /** Shorter than the pause between a master's batches. Synchronous commits that come faster are read together. */
    private static final long PAUSE_MILLIS = 15;

    /** The first pause after a failure is shorter than an early election in Tidemark. */
    private static final long RETRY_MILLIS_MIN = 20;

    private static final long RETRY_MILLIS_MAX = 200;

    /** The pause before all rows are read again if they change faster than they can be listed. */
    private static final long RELIST_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Environment environment;
    private final Tidemark tidemark;
    private final Standby standby;
    private long revision = FeedPage.NO_REVISION;
    private @Nullable MasterClaim claim;
    private long resumeNanos;
    private long retryMillis;

    /** Why the last request failed; "" if it succeeded. */
    private volatile String failure = "";

    private volatile Diagnosis diagnosis = Diagnosis.OTHER;
    private volatile long followedNanos;

    Follower(Environment environment, Tidemark tidemark, Standby standby) {
        this.environment = environment;
        this.tidemark = tidemark;
        this.standby = standby;
        this.resumeNanos = environment.nanos();
        this.followedNanos = resumeNanos;
    }

    String failure() {
        return failure;
    }

    Diagnosis diagnosis() {
        return diagnosis;
    }

    /** Returns the {@link #failure} once it has lasted longer than an election in Tidemark. */
    String lastingFailure() {
        return environment.nanos() - followedNanos >= Status.DETACHED_NANOS ? failure : "";
    }

    /** Waits for the next change. Returns how long to pause afterwards, in milliseconds. */
    long step() {
        if (environment.nanos() - resumeNanos < 0) {
            return RETRY_MILLIS_MAX;
        }
        try {
            follow();
            failure = "";
            retryMillis = 0;
            followedNanos = environment.nanos();
            return Math.max(PAUSE_MILLIS, tidemark.pauseMillis());
        } catch (IOException e) {
            diagnosis = Diagnosis.of(e);
            failure = String.valueOf(e.getMessage());
            retryMillis = Math.max(RETRY_MILLIS_MIN, Math.min(2 * retryMillis, RETRY_MILLIS_MAX));
            return retryMillis;
        }
    }

    private void follow() throws IOException {
        FeedPage page = tidemark.follow(revision, WAIT_MILLIS);
        boolean isWhole = page.relist;
        Map<String, Row> rows = new HashMap<>();
        if (isWhole) {
            revision = FeedPage.NO_REVISION;
            rows = StoredOffsets.list(tidemark);
            // The changes since the listing began bring all of its pages to one revision.
            page = tidemark.follow(page.revision, 0);
        }
        if (page.relist) {
            revision = FeedPage.NO_REVISION;
            resumeNanos = environment.nanos() + RELIST_NANOS;
            return;
        }
        StoredOffsets.collect(page.rows, rows);
        if (isWhole
                || !rows.isEmpty()
                || claim == null
                || claim.token != page.claim.token
                || claim.sequence != page.claim.sequence) {
            standby.receive(new StoredState(page.claim, page.revision, rows), isWhole);
        }
        claim = page.claim;
        revision = page.revision;
    }

    void close() {
        tidemark.close();
    }
}
