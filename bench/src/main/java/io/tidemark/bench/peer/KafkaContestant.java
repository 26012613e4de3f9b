package io.tidemark.bench.peer;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Three Kafka brokers, which are also controllers. A consumer has one OffsetCommit in flight on its connection, so there is
 * one consumer, with its own group, per commit in flight.
 */
final class KafkaContestant implements Contestant {

    private static final int NODES = 3;
    private static final String CLUSTER = "4L6g3nShT-eMCtK--X86sw";
    private static final Duration FORMAT_TIMEOUT = Duration.ofSeconds(60);

    /** Consumers are threads and some megabytes each. */
    private static final int CONSUMERS_MAX = 512;

    private final JarsOfPeer jars;
    private final Path sources;

    /** @param sources where the Java file of its load is */
    KafkaContestant(JarsOfPeer jars, Path sources) {
        this.jars = jars;
        this.sources = sources;
    }

    @Override
    public String title() {
        return "Kafka " + jars.version();
    }

    @Override
    public String durability() {
        return "in the page cache of 3 brokers";
    }

    @Override
    public boolean takes(Work work) {
        return work.kind() == Work.Kind.WARM && work.connections() == 1 && work.inFlight() <= CONSUMERS_MAX;
    }

    @Override
    public Running start(Path directory) throws Exception {
        String classPath = jars.classPathOfLoad();
        List<String> addresses = Jvms.freeAddresses(2 * NODES);
        List<String> clients = addresses.subList(0, NODES);
        List<String> controllers = addresses.subList(NODES, 2 * NODES);
        return Jvms.launch(brokers -> {
            for (int node = 1; node <= NODES; node++) {
                Path own = Files.createDirectories(directory.resolve("node-" + node));
                Path config = Files.write(
                        own.resolve("server.properties"), config(node, own, clients.get(node - 1), controllers));
                Jvms.run(
                        own.resolve("format"),
                        classPath,
                        List.of("kafka.tools.StorageTool", "format", "-t", CLUSTER, "-c", config.toString()),
                        FORMAT_TIMEOUT);
                brokers.start(own.resolve("run"), classPath, List.of("-Xmx1g", "kafka.Kafka", config.toString()));
            }
            return jars.load(directory, sources.resolve("KafkaLoad.java"), String.join(",", clients));
        });
    }

    private static List<String> config(int node, Path own, String client, List<String> controllers) {
        List<String> voters = new ArrayList<>();
        for (int i = 0; i < controllers.size(); i++) {
            voters.add((i + 1) + "@" + controllers.get(i));
        }
        return List.of(
                "process.roles=broker,controller",
                "node.id=" + node,
                "controller.quorum.voters=" + String.join(",", voters),
                "listeners=PLAINTEXT://" + client + ",CONTROLLER://" + controllers.get(node - 1),
                "advertised.listeners=PLAINTEXT://" + client,
                "controller.listener.names=CONTROLLER",
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "log.dirs=" + own.resolve("data"),
                "offsets.topic.replication.factor=" + NODES,
                "offsets.topic.num.partitions=12",
                "min.insync.replicas=2",
                "num.partitions=1",
                "default.replication.factor=" + NODES);
    }
}
