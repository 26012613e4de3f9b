package io.tidemark.bench.peer;

import io.tidemark.bench.scale.BrokerWrites;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A workload with a fixed number of positions in flight.
 *
 * @param connections to the servers, where the contestant's client opens more than one
 * @param inFlight on each connection
 */
public record Work(int connections, int inFlight, Kind kind) {

    /** How the positions are sent, and when. */
    public enum Kind {
        /** One position per commit, after the warm-up. */
        WARM(""),
        /** One position per commit, right after the start. */
        COLD("cold "),
        /** The broker plug-in's writes, one at a time on each connection, after the warm-up. */
        PLUGIN("plug-in ");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }
    }

    /** The workloads on which systems are compared, from one waiting client to as much as fits. */
    static final List<Work> WARM =
            List.of(new Work(1, 1), new Work(1, 64), new Work(1, 512), new Work(8, 64), new Work(8, 1024));

    static final Work COLD = new Work(8, 64, Kind.COLD);
    static final Work PLUGIN = new Work(8, 1024, Kind.PLUGIN);

    static final List<Work> ALL =
            Stream.concat(WARM.stream(), Stream.of(COLD, PLUGIN)).toList();

    public Work(int connections, int inFlight) {
        this(connections, inFlight, Kind.WARM);
    }

    /**
     * Runs this workload against a Tidemark cluster.
     *
     * @param directory receives the load generator's files
     * @throws IOException if the load fails, or the leader changes meanwhile
     */
    public Speed measure(LocalCluster cluster, Path directory, Duration warmUp, Duration counted)
            throws IOException, InterruptedException {
        ClusterNode leader = cluster.awaitAllFollow();
        Speed speed = kind == Kind.PLUGIN
                ? measureBrokers(cluster, warmUp, counted)
                : FramesLoad.measure(leader.address(), directory, this, warmUp, counted);
        if (!cluster.awaitAllFollow().equals(leader)) {
            throw new IOException("the leader changed during " + title());
        }
        return speed;
    }

    /** Runs one broker per connection. Returns the throughput in positions, and the latency of a write. */
    private Speed measureBrokers(LocalCluster cluster, Duration warmUp, Duration counted)
            throws IOException, InterruptedException {
        try (BrokerWrites brokers = new BrokerWrites(cluster, connections, inFlight)) {
            brokers.attach();
            Speed writes = ClosedLoop.run(connections, warmUp, counted, brokers::write);
            brokers.verify();
            return new Speed(writes.perSecond() * inFlight, writes.p50Millis(), writes.p99Millis());
        }
    }

    /** Its name in tables, such as 8 x 64. */
    String title() {
        return kind.prefix + connections + " x " + inFlight;
    }
}
