package io.tidemark.scenarios.chaos;

import java.util.Locale;

/** The faults of a chaos run. A DLedger leader counts as master, and its followers as slaves. */
public enum FaultKind {
    KILL_MASTER,
    /** One node is paused as the master is killed, as when their common host fails. */
    KILL_MASTER_AND_NODE,
    /** One node vanishes as the master is killed, and stays away until the master is back. */
    KILL_MASTER_AND_VANISH_NODE,
    /** All nodes are killed together with the master. */
    KILL_MASTER_AND_TIDEMARK,
    POWER_CUT_MASTER,
    /** An elected master wakes just after the election of its successor. */
    PAUSE_MASTER,
    /**
     * An elected master loses its controller or its peers, and is deposed while it runs. A fixed master loses its slave
     * and Tidemark, and is then killed.
     */
    PARTITION_MASTER,
    /** An operator moves the master role. */
    ELECTION,
    /** An operator stops the producers, moves the master role while consumers wait, and starts the producers again at once. */
    PLANNED_ELECTION,
    /** An operator moves the master role, and then moves it back. */
    FAIL_BACK,
    /** A rolling restart with SIGTERM, slaves first. */
    RESTART_BROKERS,
    /** The master's disk fills while retries and timer messages fall due, and the master is then killed. */
    FULL_DISK,
    /** An operator skips a backlog, and undoes that seconds later. */
    RESET_PAIR,
    KILL_SLAVE,
    POWER_CUT_SLAVE,
    PAUSE_SLAVE,
    /** One broker cannot reach any node. */
    PARTITION_TIDEMARK,
    KILL_NODE,
    PAUSE_NODE,
    /** A node's connections close, and then its address stays silent. */
    VANISH_NODE,
    /** No broker can reach one node. */
    PARTITION_NODE,
    NODE_ELECTION,
    /** A rolling restart with SIGTERM. */
    RESTART_NODES,
    /** No message is sent. */
    IDLE;

    /** Whether the fault can end the master's term. */
    boolean hitsMaster() {
        return compareTo(FULL_DISK) <= 0;
    }

    /** Returns what is left of this fault at a site without Tidemark. */
    FaultKind withoutTidemark() {
        return switch (this) {
            case KILL_MASTER_AND_NODE, KILL_MASTER_AND_VANISH_NODE, KILL_MASTER_AND_TIDEMARK -> KILL_MASTER;
            case PARTITION_TIDEMARK, KILL_NODE, PAUSE_NODE, VANISH_NODE, PARTITION_NODE, NODE_ELECTION, RESTART_NODES ->
                IDLE;
            default -> this;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
