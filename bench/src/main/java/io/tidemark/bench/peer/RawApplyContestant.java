package io.tidemark.bench.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** JRaft as it comes, with its default options and its own log storage: {@link RawApplyNode}. */
final class RawApplyContestant implements Contestant {

    private static final int NODES = 3;
    private static final long SLACK_SECONDS = 120;
    private static final int POLL_MILLIS = 50;

    @Override
    public String title() {
        return "stock JRaft, Node.apply";
    }

    @Override
    public String durability() {
        return "fsynced on 2 of 3 nodes";
    }

    @Override
    public boolean takes(Work work) {
        return work.connections() == 1;
    }

    @Override
    public Running start(Path directory) throws Exception {
        List<String> addresses = Jvms.freeAddresses(NODES);
        String all = String.join(",", addresses);
        return Jvms.launch(servers -> {
            List<JavaProcess> nodes = new ArrayList<>();
            for (int i = 0; i < NODES; i++) {
                Path own = directory.resolve("node-" + (i + 1));
                nodes.add(servers.start(
                        own,
                        Jvms.OWN_CLASS_PATH,
                        List.of("-Xmx512m", RawApplyNode.class.getName(), own.toString(), addresses.get(i), all)));
            }
            return (work, warmUp, counted) -> measure(nodes, work, warmUp, counted);
        });
    }

    /** Sends the workload to all nodes. Only the leader runs it and prints a result. */
    private static Speed measure(List<JavaProcess> nodes, Work work, Duration warmUp, Duration counted)
            throws IOException, InterruptedException {
        List<Integer> before = nodes.stream().map(node -> results(node).size()).toList();
        String request = work.inFlight() + " " + warmUp.toSeconds() + " " + counted.toSeconds() + "\n";
        for (JavaProcess node : nodes) {
            node.process().getOutputStream().write(request.getBytes(UTF_8));
            node.process().getOutputStream().flush();
        }
        long until = System.nanoTime()
                + warmUp.plus(counted).plusSeconds(SLACK_SECONDS).toNanos();
        while (System.nanoTime() - until < 0) {
            for (int i = 0; i < NODES; i++) {
                List<String> results = results(nodes.get(i));
                if (results.size() > before.get(i)) {
                    return Speed.parse(results.get(results.size() - 1));
                }
                if (!nodes.get(i).process().isAlive()) {
                    throw Jvms.failure("a node exited", nodes.get(i));
                }
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw Jvms.failure("no leader reported its throughput", nodes.get(0));
    }

    private static List<String> results(JavaProcess node) {
        return node.printed().stream().filter(Speed::isLine).toList();
    }
}
