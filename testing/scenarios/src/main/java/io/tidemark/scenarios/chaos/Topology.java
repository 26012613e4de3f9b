package io.tidemark.scenarios.chaos;

import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.testkit.disk.SmallDisks;
import java.io.IOException;
import java.util.Locale;

/** How the brokers of a chaos run replicate their log. */
public enum Topology {
    /** Two replicas, of which a controller elects one. */
    CONTROLLER,
    /** A fixed master, and a slave that serves consumers while the master is down. */
    SLAVE,
    /** Three members that elect their leader. */
    DLEDGER;

    /** Returns whether a release can run this way. */
    public boolean existsIn(Distribution release) {
        return this != CONTROLLER || release != Distribution.V4_9;
    }

    /** Returns whether a kind of fault can be injected. */
    public boolean supports(FaultKind kind) {
        return switch (kind) {
            case ELECTION, PLANNED_ELECTION, FAIL_BACK -> elects();
            // PowerSupply cannot find the flushed position of DLedger's log.
            case POWER_CUT_MASTER, POWER_CUT_SLAVE -> this != DLEDGER;
            // DLedger's log has a directory and a disk check of its own.
            case FULL_DISK -> this != DLEDGER && SmallDisks.isAvailable();
            default -> true;
        };
    }

    boolean elects() {
        return this != SLAVE;
    }

    Replication replication(Distribution release) throws IOException {
        return switch (this) {
            case CONTROLLER -> Replication.Controller.withDefaultIntervals(release);
            case SLAVE -> new Replication.MasterAndSlave(false, release, Intervals.DEFAULT);
            case DLEDGER -> new Replication.DLedger(release, Intervals.DEFAULT);
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
