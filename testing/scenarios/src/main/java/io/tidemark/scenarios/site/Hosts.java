package io.tidemark.scenarios.site;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.scenarios.rocketmq.Build;
import io.tidemark.scenarios.rocketmq.MissingToolException;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.InstalledProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The manual's workstation, which has the package, and its three nodes' hosts. Each node has its own loopback address. */
record Hosts(Host desk, List<Host> nodes, int port) {
    /** Returns the package, if this machine can run hosts. */
    static Path archive() throws IOException {
        for (String program : List.of("openssl", "curl", "systemd-nspawn")) {
            require(program);
        }
        if (!"root".equals(System.getProperty("user.name"))) {
            throw new MissingToolException("hosts with systemd need root");
        }
        String version = Build.current().plugin().toFile().getName().replaceAll("^tidemark-broker-|\\.jar$", "");
        Path archive = Machine.tree().resolve("target/tidemark-" + version + ".tar.gz");
        if (!Files.exists(archive)) {
            throw new MissingToolException(archive + " is missing; run scripts/package");
        }
        return archive;
    }

    static Hosts boot(Stage stage) throws IOException {
        Path archive = archive();
        List<Host> hosts = new ArrayList<>();
        for (String name : List.of("desk", "n1", "n2", "n3")) {
            hosts.add(stage.own(new Host(stage.directory().resolve(name))));
        }
        hosts.forEach(Host::awaitBoot);
        hosts.get(0).receive(archive);
        return new Hosts(hosts.get(0), hosts.subList(1, 4), new FreePorts().nextRange("127.0.0.1", 3));
    }

    static void require(String program) {
        if (!new InstalledProgram(program).isThere()) {
            throw new MissingToolException(program + " is not on the PATH");
        }
    }

    static void requireText(String output, String text) {
        requireEqual("'" + text + "' in " + output, output.contains(text), true);
    }

    /** Replaces the manual's addresses and ports. */
    String localize(String text) {
        return text.replace("10.0.0.", "127.0.0.")
                .replace("bin/site ", "bin/site --port " + port + " ")
                .replace(":7912", ":" + (port + 1))
                .replace(":7913", ":" + (port + 2));
    }

    Host node(int number) {
        return nodes.get(number - 1);
    }

    /** Returns a directory that {@code bin/site} has written. */
    Path written(String name) {
        return desk.home().resolve("site").resolve(name);
    }

    /** Copies a node's directory to its host, runs commands there that are written for n1, and returns their output. */
    String install(int number, String commands) {
        node(number).receive(written("n" + number));
        return node(number).run(commands.replace("n1/", "n" + number + "/"));
    }

    void installAll(String commands) {
        IntStream.rangeClosed(1, nodes.size()).forEach(number -> install(number, commands));
    }

    void requireNoErrors() {
        for (Host node : nodes) {
            String log = node.run("journalctl -o cat -u 'tidemark@*'");
            requireText(log, " is open");
            requireEqual(
                    "the errors",
                    log.lines()
                            .filter(line -> line.contains("ERROR") || line.contains("cannot establish TLS"))
                            .toList(),
                    List.of());
        }
    }
}
