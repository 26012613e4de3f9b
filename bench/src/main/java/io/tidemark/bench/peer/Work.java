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
        PLUGIN("plug-in "),
        /** Linearizable reads of one position at the leader. */
        READ("read "),
        FOLLOWER_READ("follower read "),
        /** As {@link #WARM}, through the Java client. */
        CLIENT("client "),
        /** As {@link #READ}, through the Java client. */
        CLIENT_READ("client read ");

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

    static final Work BROKERS = new Work(200, 100, Kind.PLUGIN);

    /** The other uses in which Tidemark is compared with the peers that fsync. */
    static final List<Work> USES = Stream.concat(
                    Stream.of(Kind.READ, Kind.FOLLOWER_READ, Kind.CLIENT, Kind.CLIENT_READ)
                            .flatMap(kind -> Stream.of(new Work(1, 1, kind), new Work(1, 64, kind))),
                    Stream.of(BROKERS))
            .toList();

    static final List<Work> ALL =
            Stream.of(WARM, List.of(COLD, PLUGIN), USES).flatMap(List::stream).toList();

    /** The operation of a load that reads. */
    static final String READS = "read";

    private static final long LOAD_SLACK_SECONDS = 120;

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
        Speed speed = switch (kind) {
            case PLUGIN -> measureBrokers(cluster, warmUp, counted);
            case WARM, COLD, READ -> FramesLoad.measure(leader.address(), directory, this, warmUp, counted);
            case FOLLOWER_READ ->
                FramesLoad.measure(cluster.others(leader).get(0).address(), directory, this, warmUp, counted);
            case CLIENT, CLIENT_READ ->
                runLoad(
                        directory,
                        Jvms.OWN_CLASS_PATH,
                        ClientLoad.class.getName(),
                        leader.address().toString(),
                        warmUp,
                        counted);
        };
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
            return inPositions(writes);
        }
    }

    /**
     * Runs a system's own client under a {@link ClosedLoop}, in a process of its own. Its arguments are the operations in flight, the
     * seconds of warm-up, the seconds that count, the servers, the operation ("commit", "read" or "follower-read"), and the positions
     * of each. It prints {@link Speed#toLine}.
     *
     * @param program a main class or a source file
     */
    Speed runLoad(Path directory, String classPath, String program, String servers, Duration warmUp, Duration counted)
            throws IOException, InterruptedException {
        boolean batches = kind == Kind.PLUGIN;
        List<String> arguments = List.of(
                "-Xmx1g",
                program,
                Integer.toString(batches ? connections : inFlight),
                Long.toString(warmUp.toSeconds()),
                Long.toString(counted.toSeconds()),
                servers,
                kind == Kind.FOLLOWER_READ ? "follower-read" : reads() ? READS : "commit",
                Integer.toString(batches ? inFlight : 1));
        Duration timeout = warmUp.plus(counted).plusSeconds(LOAD_SLACK_SECONDS);
        return Jvms.run(directory.resolve("load"), classPath, arguments, timeout).stream()
                .filter(Speed::isLine)
                .map(line -> inPositions(Speed.parse(line)))
                .findFirst()
                .orElseThrow(() -> new IOException(program + " reported no throughput"));
    }

    private Speed inPositions(Speed operations) {
        int positions = kind == Kind.PLUGIN ? inFlight : 1;
        return new Speed(operations.perSecond() * positions, operations.p50Millis(), operations.p99Millis());
    }

    boolean reads() {
        return kind == Kind.READ || kind == Kind.FOLLOWER_READ || kind == Kind.CLIENT_READ;
    }

    /** Returns the same work for a peer, which is always measured through its own client. */
    Work ofPeer() {
        return switch (kind) {
            case CLIENT -> new Work(connections, inFlight);
            case CLIENT_READ -> new Work(connections, inFlight, Kind.READ);
            default -> this;
        };
    }

    /** Whether RheaKV and etcd run it. Their clients have one connection to each node. */
    boolean isForDurablePeers() {
        return equals(BROKERS) || (connections == 1 && equals(ofPeer()));
    }

    /** Its name in tables, such as 8 x 64. */
    String title() {
        return kind.prefix + connections + " x " + inFlight;
    }
}
