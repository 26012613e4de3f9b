package io.tidemark.failover.run;

import java.time.Duration;

/** Limits on the time without any acknowledged commit, over many rounds. See testing/failover/README.md. */
public record GapLimit(Duration p50, Duration p99, Duration max) {

    /** When the leader dies, pauses or becomes unreachable. */
    public static final GapLimit LEADER_LOST =
            new GapLimit(Duration.ofMillis(500), Duration.ofSeconds(1), Duration.ofSeconds(2));

    /** When the leader goes with its host. */
    public static final GapLimit LEADER_VANISHED =
            new GapLimit(Duration.ofMillis(600), Duration.ofSeconds(1), Duration.ofSeconds(1));

    /** When a follower goes with its host, and starts again: normal jitter, and never an election timeout. */
    public static final GapLimit FOLLOWER_VANISHED =
            new GapLimit(Duration.ofMillis(100), Duration.ofMillis(250), Duration.ofMillis(250));

    /** When a partitioned node rejoins: no more than normal jitter. */
    public static final GapLimit NODE_RETURNS =
            new GapLimit(Duration.ofMillis(100), Duration.ofMillis(100), Duration.ofMillis(100));

    /** When links lose many packets. */
    public static final GapLimit LINK_DISTURBED =
            new GapLimit(Duration.ofSeconds(3), Duration.ofSeconds(3), Duration.ofSeconds(3));

    /** When all nodes die, and are started again at once. */
    public static final GapLimit ALL_RESTART =
            new GapLimit(Duration.ofSeconds(5), Duration.ofSeconds(5), Duration.ofSeconds(5));

    /** When leadership is handed over. */
    public static final GapLimit LEADER_MOVES =
            new GapLimit(Duration.ofMillis(100), Duration.ofMillis(100), Duration.ofSeconds(2));
}
