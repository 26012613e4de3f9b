package io.tidemark.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Replaces a voter the way an operator does: runs {@code tidemark member replace} in a process of its own, and starts the
 * node when the command asks for it.
 */
public final class ReplaceCommand {

    /** Exit codes after a change of leader. Run again, the command resumes. */
    private static final List<Integer> TRANSIENT = List.of(1, 3);

    private static final int ATTEMPTS_MAX = 6;

    private final Path script;
    private final LocalCluster cluster;
    private final ClusterNode lost;
    private final Path output;

    /** @param tree the top directory of a built tree */
    public ReplaceCommand(Path tree, LocalCluster cluster, ClusterNode lost) {
        this.script = tree.resolve("scripts").resolve("tidemark");
        this.cluster = cluster;
        this.lost = lost;
        this.output = lost.logs().resolve("member-replace.log");
    }

    /** Runs the command until it succeeds. */
    public void run() throws IOException, InterruptedException {
        int code = runOnce();
        for (int attempt = 1; TRANSIENT.contains(code) && attempt < ATTEMPTS_MAX; attempt++) {
            code = runOnce();
        }
        if (code != 0) {
            throw new IllegalStateException("member replace exited with code " + code + ": " + output());
        }
    }

    private int runOnce() throws IOException, InterruptedException {
        String servers = cluster.others(lost).stream()
                .map(node -> node.address().toString())
                .collect(joining(","));
        Process command = new ProcessBuilder(
                        script.toString(), "member", "replace", lost.name(), "--execute", "--server", servers)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            awaitLearner(command);
            if (command.isAlive() && !lost.isRunning()) {
                lost.start();
            }
            if (!command.waitFor(ClusterNode.PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException("member replace did not finish: " + output());
            }
            return command.exitValue();
        } finally {
            command.destroyForcibly();
        }
    }

    /** Waits until the node has to be started or the command has exited. */
    private void awaitLearner(Process command) throws IOException {
        try {
            await(lost + " is a learner")
                    .atMost(ClusterNode.PATIENCE)
                    .until(() -> !command.isAlive() || output().contains("node=" + lost + " is a learner"));
        } catch (ConditionTimeoutException e) {
            throw new IllegalStateException("member replace did not make " + lost + " a learner: " + output(), e);
        }
    }

    /** Returns the command's output on one line, which is all that a report shows of a failure. */
    private String output() throws IOException {
        return Files.readString(output, UTF_8).strip().replace("\n", " | ");
    }
}
