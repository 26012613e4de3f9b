package io.tidemark.broker.sync.report;

import io.tidemark.broker.wire.Diagnosis;
import io.tidemark.broker.wire.FeedPage;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The plug-in's state, as shown in the broker's log and in {@code mqadmin brokerStatus}. Thread-safe. */
public final class Status {
    /** How long requests may fail before the state is DETACHED. Longer than an election in Tidemark. */
    public static final long DETACHED_NANOS = TimeUnit.SECONDS.toNanos(3);

    public enum State {
        /**
         * The replica is starting, or is a new master that has not read its offsets from Tidemark yet. In the full mode, consumers that
         * ask for their offsets wait during this state, for up to 2 s.
         *
         * <p>If the state persists, check that the replica can connect to Tidemark's nodes and to RocketMQ's controller, if you use one.
         */
        LOADING,
        /**
         * The replica is the master, and sends its offsets to Tidemark.
         *
         * <p>Nothing.
         */
        ATTACHED,
        /**
         * The master's requests to Tidemark have failed for 3 s, or the plug-in has an internal error. Consumers keep consuming, but
         * their new offsets do not reach Tidemark, so a failover can repeat messages as on stock. Just after the master's start or
         * promotion, consumers may pause until they get their offsets.
         *
         * <p>Read {@code tidemarkCause}, and test the connection from the broker's host. See "Test a broker's host".
         */
        DETACHED,
        /**
         * The replica acts as master, but another master has the "claim", the right to write this broker's offsets to Tidemark. The
         * replica keeps serving its consumers, but their offsets do not reach Tidemark. An observing master is also {@code FENCED} when
         * it has the notice {@code foreign-offsets}.
         *
         * <p>Leave only one master. See "Fix a fenced master".
         */
        FENCED,
        /**
         * The replica is a slave. A slave has this state even while it cannot reach Tidemark.
         *
         * <p>Run {@code tidemark brokers check} to see whether a failover to this slave would be protected.
         */
        SLAVE
    }

    private final long epoch;

    public volatile State state;

    /** The error or the other broker that keeps the plug-in from working; "" if there is none. */
    public volatile String cause = "";

    /** What the last failed request of a master points to. */
    public volatile Diagnosis diagnosis = Diagnosis.OTHER;

    /** For how long a new master must watch a silent holder of the claim. That does not count against the attach timeout. */
    public volatile long watchNanos;

    public volatile long token;

    /** The number of changed positions that are not durable in Tidemark. */
    public volatile int backlog;

    public volatile int skipped;
    /** Some of the groups of the skipped positions. */
    public volatile List<String> skippedGroups = Collections.emptyList();

    /** A revision that a slave's standby state includes. */
    public volatile long standbyRevision = FeedPage.NO_REVISION;

    /** Why a slave cannot follow Tidemark; "" if it can. */
    public volatile String standbyFailure = "";

    /** When a write of offsets or of a mark last became durable; null before the first. */
    public volatile @Nullable Long writtenNanos;

    public Status(State state, long epoch) {
        this.state = state;
        this.epoch = epoch;
    }

    public void setAttached(long claimToken) {
        token = claimToken;
        cause = "";
        state = State.ATTACHED;
    }

    public void setFenced(String why) {
        token = 0;
        cause = why;
        state = State.FENCED;
    }

    public Map<String, String> fields(State shown, long nowNanos) {
        Long written = writtenNanos;
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("tidemarkState", shown.name());
        fields.put("tidemarkEpoch", Long.toString(epoch));
        fields.put("tidemarkToken", Long.toString(token));
        fields.put("tidemarkBacklog", Integer.toString(backlog));
        fields.put(
                "tidemarkLastWriteAgeMillis",
                Long.toString(written == null ? -1 : Math.max(0, TimeUnit.NANOSECONDS.toMillis(nowNanos - written))));
        fields.put("tidemarkSkipped", Integer.toString(skipped));
        if (state == State.SLAVE) {
            fields.put("tidemarkStandbyRevision", Long.toString(standbyRevision));
        }
        return fields;
    }
}
