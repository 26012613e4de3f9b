package io.tidemark.raft.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.rpc.Ports;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.raft.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The nodes {@code n1} to {@code n3}, each with a directory of its own; those that still run at the end are closed. */
final class TestCluster implements AutoCloseable {

    final SortedMap<String, Endpoint> members = new TreeMap<>();

    private final Path directories;
    private final List<TestNode> running = new ArrayList<>();

    TestCluster(Path directories) throws IOException {
        this.directories = directories;
        List<Endpoint> addresses = Ports.free(3);
        for (int i = 0; i < 3; i++) {
            members.put("n" + (i + 1), addresses.get(i));
        }
    }

    /** Bootstraps a cluster, stops it, and returns its id. */
    String form() throws Exception {
        for (String nodeId : members.keySet()) {
            start(nodeId, true);
        }
        for (TestNode node : running) {
            node.await();
            assertThat(node.troubles.lines()).as("what it waited for").isEmpty();
        }
        for (TestNode node : running()) {
            stop(node);
        }
        return identity("n1").clusterId();
    }

    String formAnew() throws Exception {
        for (String nodeId : members.keySet()) {
            wipe(nodeId);
        }
        return form();
    }

    TestNode start(String nodeId, boolean form) throws Exception {
        return start(nodeId, members, form);
    }

    /** Starts a node whose settings name these members. */
    TestNode start(String nodeId, SortedMap<String, Endpoint> named, boolean form) throws Exception {
        TestNode node = TestNode.start(nodeId, named, directory(nodeId).root(), form);
        running.add(node);
        return node;
    }

    void stop(TestNode node) {
        node.close();
        running.remove(node);
    }

    List<TestNode> running() {
        return List.copyOf(running);
    }

    /** Has a stopped node ask another one for its cluster; empty when that belongs to none, or does not run. */
    List<RollCall.Present> rollCall(String asking, String asked) throws IOException {
        try (RaftRpc rpc = new RaftRpc(address(asking))) {
            rpc.start();
            return RollCall.call(new IdentitySettings(asking, members, false), rpc, List.of(address(asked)));
        } finally {
            Ports.awaitFree(address(asking));
        }
    }

    DataDirectory directory(String nodeId) {
        return DataDirectory.at(directories.resolve(nodeId));
    }

    Endpoint address(String nodeId) {
        return new IdentitySettings(nodeId, members, false).address();
    }

    StoredIdentity identity(String nodeId) throws IOException {
        return new IdentityFile(directory(nodeId)).read().orElseThrow();
    }

    void wipe(String nodeId) throws IOException {
        delete(directory(nodeId).root());
    }

    static void delete(Path root) throws IOException {
        if (!Files.exists(root)) {
            return;
        }
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : (Iterable<Path>) files.sorted(Comparator.reverseOrder())::iterator) {
                Files.delete(file);
            }
        }
    }

    @Override
    public void close() {
        running.forEach(TestNode::close);
    }
}
