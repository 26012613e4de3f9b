package io.tidemark.failover.etcd;

import io.tidemark.testkit.cluster.Cut;
import io.tidemark.testkit.cluster.EtcdNode;
import java.util.Arrays;
import java.util.Optional;

/** A fault of etcd's leader, equal to Tidemark's fault with the same id. */
public enum EtcdInjury {
    /** kill -9, and its restart. */
    F2("kill -9 of the leader") {
        @Override
        void strike(EtcdCluster cluster, EtcdNode leader, Meanwhile meanwhile) throws Exception {
            leader.kill();
            meanwhile.run();
            cluster.start(leader);
        }
    },
    /** SIGSTOP, then SIGCONT. */
    F4("SIGSTOP of the leader, then SIGCONT") {
        @Override
        void strike(EtcdCluster cluster, EtcdNode leader, Meanwhile meanwhile) throws Exception {
            leader.pause();
            try {
                meanwhile.run();
            } finally {
                leader.resume();
            }
        }
    },
    /** Its cable is pulled. */
    F5("leader unplugged: packets vanish, to nodes and clients") {
        @Override
        void strike(EtcdCluster cluster, EtcdNode leader, Meanwhile meanwhile) throws Exception {
            during(cluster.unplug(leader), meanwhile);
        }
    },
    /** It goes with its host, and restarts. */
    F43a("kill -9 of the leader, and its host vanishes") {
        @Override
        void strike(EtcdCluster cluster, EtcdNode leader, Meanwhile meanwhile) throws Exception {
            during(cluster.vanish(leader), meanwhile);
            cluster.start(leader);
        }
    };

    private final String title;

    EtcdInjury(String title) {
        this.title = title;
    }

    /** Runs while the leader is unavailable. */
    @FunctionalInterface
    interface Meanwhile {
        void run() throws Exception;
    }

    /** Makes the leader unavailable, and then restores it. */
    abstract void strike(EtcdCluster cluster, EtcdNode leader, Meanwhile meanwhile) throws Exception;

    private static void during(Cut cut, Meanwhile meanwhile) throws Exception {
        try (cut) {
            meanwhile.run();
            if (cut.dropped() == 0) {
                throw new IllegalStateException("no packet was dropped");
            }
        }
    }

    /** Returns a description for reports. */
    public String title() {
        return title;
    }

    /** Returns the fault with this id, such as F2. */
    public static Optional<EtcdInjury> named(String id) {
        return Arrays.stream(values())
                .filter(fault -> fault.name().equalsIgnoreCase(id))
                .findFirst();
    }
}
