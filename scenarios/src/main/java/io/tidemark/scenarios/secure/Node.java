package io.tidemark.scenarios.secure;

import static io.tidemark.scenarios.run.Report.requireEqual;
import static java.util.Objects.requireNonNull;

import io.tidemark.failover.cluster.JavaProcess;
import io.tidemark.failover.report.Machine;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node on its host. This class stands in for systemd. Owned by one thread. */
final class Node implements AutoCloseable {

    private final Host host;
    private final String name;
    private final String address;
    private @Nullable JavaProcess process;

    Node(Host host, int number) {
        this.host = host;
        this.name = "n" + number;
        this.address = "10.0.0." + number;
    }

    String name() {
        return name;
    }

    Host host() {
        return host;
    }

    /** Runs commands with this node's {@code NODE} and {@code ADDRESS}, in place of any that they begin with. */
    String run(Path directory, String commands) {
        String variables = "NODE=" + name + " ADDRESS=" + address + "\n";
        return host.run(directory, variables + commands.replaceFirst("^NODE=n1 ADDRESS=10.0.0.1 ", ""));
    }

    /** As {@link #run}, in a login shell. */
    String runLoggedIn(String commands) {
        return run(host.root(), ". /etc/profile.d/tidemark.sh\n" + commands);
    }

    /** Starts the node with {@code --form}, without waiting for it. */
    void bootstrap() {
        // The default httpAddress, 127.0.0.1, would be the same address on all three hosts.
        run(host.root(), "echo httpAddress=$ADDRESS >>/etc/tidemark/$NODE.conf");
        start(List.of("--form"));
    }

    void awaitOpen() {
        JavaProcess started = requireNonNull(process);
        started.await(
                name + " is open",
                () -> started.printed().stream().anyMatch(line -> line.contains("node=" + name + " is open")));
    }

    /** Runs commands that must ask systemd to restart this node's unit, and restarts the node. */
    void restartBy(String commands) throws InterruptedException {
        String request = run(host.root(), "systemctl() { echo \"$@\"; }\n" + commands);
        requireEqual("the arguments of systemctl", request, "restart tidemark@" + name);
        requireNonNull(process).stop();
        close();
        start(List.of());
    }

    private void start(List<String> options) {
        Path directory = host.root().resolve("var/lib/tidemark").resolve(name);
        ProcessBuilder server = host.program(
                Machine.tree().resolve("scripts/server").toString(),
                "--config",
                host.localize("/etc/tidemark/" + name + ".conf"),
                "--set",
                "listenPort=" + host.ports().client(),
                "--set",
                "httpPort=" + host.ports().http());
        server.command().addAll(options);
        server.environment().put("TIDEMARK_DIR", directory.toString());
        process = JavaProcess.start(host.root(), server);
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
