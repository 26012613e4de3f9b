package io.tidemark.scenarios.chaos;

import io.tidemark.scenarios.rocketmq.PluginWarning;
import io.tidemark.scenarios.run.TakeoverRecord;
import java.util.Set;

/** A condition that the harness has brought about, with the warnings that are true under it. None allows a consumer's repeat. */
enum Cause {
    /** A broker served consumers from a log that lacked the tail of another member's. */
    LOST_TAIL,
    /** A broker took over while Tidemark had no leader. */
    NO_TIDEMARK_LEADER,
    /** A topic was created on the master alone, less than a slave's interval between copies before the fault. */
    NEW_TOPIC,
    /** A master ran for 5 s or more after its last write to Tidemark, and then died. */
    DETACHED_MASTER,
    /** A master could not write. */
    FULL_DISK;

    boolean explains(PluginWarning warning) {
        Set<String> kinds = switch (this) {
            case LOST_TAIL -> Set.of("short-log");
            case NO_TIDEMARK_LEADER -> Set.of(PluginWarning.TIMED_OUT_LOAD, "late-load");
            case NEW_TOPIC -> Set.of("uncopied");
            case DETACHED_MASTER -> Set.of();
            case FULL_DISK -> Set.of("failed-writes");
        };
        return kinds.contains(warning.kind());
    }

    boolean explains(TakeoverRecord record) {
        String outcome = switch (this) {
            case LOST_TAIL, NEW_TOPIC -> "kept";
            case DETACHED_MASTER -> "stale";
            case FULL_DISK -> "protected";
            case NO_TIDEMARK_LEADER -> "late";
        };
        return outcome.equals(record.outcome());
    }
}
