package io.tidemark.raft.rpc;

import java.util.List;

/**
 * Sets system properties for bolt and JRaft. Must run before their classes are loaded, because they read the properties
 * only once. Values from the command line take precedence.
 */
public final class BoltProperties {

    private BoltProperties() {}

    /** Sets the properties that have no value yet. */
    public static void set() {
        // Larger than JRaft's largest message (maxBodySize, maxByteCountPerRpc). With a limit of 512 KiB, a busy but
        // healthy connection counts as overflowing, and JRaft stops sending on it.
        setDefault("bolt.channel_write_buf_low_water_mark", "4194304");
        setDefault("bolt.channel_write_buf_high_water_mark", "8388608");
        // JRaft's replication pipeline needs each connection's messages in order.
        setDefault("bolt.rpc.dispatch-msg-list-in-default-executor", "false");
        // Disables JRaft's buffer pool. It keeps 256 buffers per sending thread, each as large as the largest entries
        // it has held: 130 MB of a leader's heap after 30 minutes of full load. Allocating new buffers has no
        // measurable cost.
        setDefault("jraft.max_collector_size_per_thread", "0");
        // bolt's two own pools serve only pings and the heartbeats of idle connections. Each of those would add a
        // thread, up to 40.
        setDefault("bolt.tp.min", "2");
        // By default, each timer has a thread for each CPU, and the heartbeats' scheduler three. They all wake up in
        // turn.
        for (String timer : List.of("election_timer", "vote_timer", "step_down_timer", "snapshot_timer")) {
            setDefault("jraft.timer.global_" + timer + "_workers", "1");
        }
        setDefault("jraft.timer.global_scheduler_workers", "2");
        // Sends bolt's log to the node's logger instead of to files under the home directory.
        setDefault("sofa.middleware.log.disable", "true");
    }

    private static void setDefault(String property, String value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }
}
