package io.tidemark.raft.rpc;

/**
 * The system properties that bolt and JRaft read once, when their classes are loaded; so they have to be
 * set before that. A value that the operator gave on the command line stays.
 */
final class BoltProperties {

    private BoltProperties() {}

    static void set() {
        // Above JRaft's largest message (maxBodySize, maxByteCountPerRpc): at bolt's own 512 KiB a healthy but busy
        // connection counts as overflowing, and JRaft stops sending on it.
        setDefault("bolt.channel_write_buf_low_water_mark", "4194304");
        setDefault("bolt.channel_write_buf_high_water_mark", "8388608");
        // JRaft's replication pipeline needs a connection's messages in their order.
        setDefault("bolt.rpc.dispatch-msg-list-in-default-executor", "false");
        // JRaft keeps the buffers of requests that are over: 256 for each thread that sends, which grow to the
        // largest entries they ever held. After half an hour of full load that was 130 MB of a leader's heap, and
        // making new ones costs nothing that can be measured.
        setDefault("jraft.max_collector_size_per_thread", "0");
        // bolt would write log files of its own under the home directory; this way it logs where we do.
        setDefault("sofa.middleware.log.disable", "true");
    }

    private static void setDefault(String property, String value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }
}
