package io.tidemark.scenarios.site;

import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import org.awaitility.Awaitility;

/** A host with systemd as PID 1 and nothing of Tidemark's. Its commands run as root, in root's home. */
final class Host implements AutoCloseable {
    private final Path root;
    private final Process process;

    /** Boots the host. It halts when this JVM ends, at the latest. Its launcher may follow a command such as unshare. */
    Host(Path root, String... wrapper) throws IOException {
        this.root = Files.createDirectories(root);
        List<String> command = new ArrayList<>(List.of(wrapper));
        command.addAll(
                List.of(Machine.tree().resolve("scripts/dev/lib/test-host").toString(), root.toString()));
        this.process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("console.log").toFile())
                .start();
    }

    Path home() {
        return root.resolve("root");
    }

    void awaitBoot() {
        await("systemctl is-active multi-user.target");
    }

    /** Waits until the commands succeed. */
    void await(String commands) {
        Awaitility.await(commands + " in " + root)
                .atMost(ClusterNode.PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .ignoreException(NoSuchElementException.class)
                .failFast("the host has ended; see its console.log", () -> !process.isAlive())
                .until(() -> tryRun(commands).isGood());
    }

    /** Runs commands, requires that each succeeds, and returns their output. */
    String run(String commands) {
        return tryRun(commands).requireSuccess();
    }

    EndedProgram tryRun(String commands) {
        ProcessHandle init = process.children()
                .flatMap(ProcessHandle::children)
                .filter(child -> child.info().command().orElse("").endsWith("/systemd"))
                .findFirst()
                .orElseThrow();
        return EndedProgram.of(
                new ProcessBuilder(
                                "nsenter",
                                "--target=" + init.pid(),
                                "--mount",
                                "--pid",
                                "--uts",
                                "--ipc",
                                "--net",
                                "env",
                                "-iC/root",
                                "HOME=/root",
                                "PATH=/usr/local/bin:/usr/bin:/usr/sbin",
                                "timeout",
                                "400",
                                "bash",
                                "-euo",
                                "pipefail",
                                "-c",
                                "sudo() { \"$@\"; }\n" + commands)
                        .redirectErrorStream(true),
                "");
    }

    void receive(Path file) {
        String unused = EndedProgram.of(List.of("cp", "-r", file.toString(), home().toString()))
                .requireSuccess();
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        Awaitility.await("the host halts").atMost(ClusterNode.PATIENCE).until(() -> !process.isAlive());
    }
}
