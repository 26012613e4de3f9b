package io.tidemark.bench.peer;

import static java.util.stream.Collectors.joining;

import io.tidemark.testkit.cluster.EtcdNode;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Three etcd processes with default settings, and jetcd, which sends all requests to one node, as Tidemark's load does. */
final class EtcdContestant implements Contestant {

    private static final int NODES = 3;

    private final JarsOfPeer jars;
    private final Path sources;
    private final Optional<String> version = EtcdNode.version();

    /** @param sources where the Java file of its load is */
    EtcdContestant(JarsOfPeer jars, Path sources) {
        this.jars = jars;
        this.sources = sources;
    }

    @Override
    public String title() {
        return "etcd %s, jetcd %s".formatted(version.orElse("(missing)"), jars.version());
    }

    @Override
    public String durability() {
        return "fsynced on 2 of 3 nodes";
    }

    @Override
    public boolean takes(Work work) {
        return work.isForDurablePeers();
    }

    @Override
    public Running start(Path directory) throws Exception {
        String unused = jars.classPath(); // throws if the jars are missing
        if (version.isEmpty()) {
            throw new MissingException("no etcd on the PATH");
        }
        HttpClient http = HttpClient.newHttpClient();
        List<String> addresses = Jvms.freeAddresses(2 * NODES);
        List<EtcdNode> nodes = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            String name = "n" + (i + 1);
            nodes.add(new EtcdNode(
                    name, addresses.get(i), addresses.get(NODES + i), directory.resolve(name), List.of(), http));
        }
        Nodes running = new Nodes(nodes, directory);
        try {
            running.start();
            return running;
        } catch (Exception e) {
            running.close();
            throw e;
        }
    }

    /** The processes, which end with this one at the latest. */
    private final class Nodes implements Running {

        private final List<EtcdNode> nodes;
        private final Path directory;
        private final Thread endWithThisProcess = new Thread(this::end, "end-etcd");

        Nodes(List<EtcdNode> nodes, Path directory) {
            this.nodes = nodes;
            this.directory = directory;
            Runtime.getRuntime().addShutdownHook(endWithThisProcess);
        }

        void start() throws Exception {
            String members = nodes.stream().map(EtcdNode::member).collect(joining(","));
            for (EtcdNode node : nodes) {
                node.start(members, List.of());
            }
            nodes.forEach(EtcdNode::awaitFollows);
        }

        @Override
        public Speed measure(Work work, Duration warmUp, Duration counted) throws Exception {
            nodes.forEach(EtcdNode::awaitFollows);
            boolean atLeader = work.kind() != Work.Kind.FOLLOWER_READ;
            EtcdNode asked = nodes.stream()
                    .filter(node -> node.leads().equals(Optional.of(atLeader)))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("no etcd node reports its role"));
            return jars.load(directory, sources.resolve("EtcdLoad.java"), asked.clientUrl())
                    .measure(work, warmUp, counted);
        }

        @Override
        public void close() {
            end();
            Runtime.getRuntime().removeShutdownHook(endWithThisProcess);
        }

        private void end() {
            nodes.forEach(EtcdNode::end);
        }
    }
}
