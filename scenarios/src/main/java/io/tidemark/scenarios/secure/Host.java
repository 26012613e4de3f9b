package io.tidemark.scenarios.secure;

import io.tidemark.failover.cluster.EndedProgram;
import io.tidemark.failover.cluster.FreePorts;
import io.tidemark.failover.report.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A machine of the manual, as a directory. Its commands run as the current user, who stands in for every owner.
 *
 * @param root its root and home directory
 */
record Host(Path root, Ports ports) {

    private static final String COMMAND_TIMEOUT = "180s";

    /** The ports that replace 10911, 10912 and 10913. All nodes use them, each on its own loopback address. */
    record Ports(int client, int raft, int http) {
        static Ports free() throws IOException {
            int first = new FreePorts().nextRange("127.0.0.1", 3);
            return new Ports(first, first + 1, first + 2);
        }
    }

    static Host create(Path root, Ports ports) throws IOException {
        Files.createDirectories(root.resolve("etc/profile.d"));
        return new Host(root, ports);
    }

    /** Replaces the manual's hosts, ports, paths and file owners. */
    String localize(String text) {
        return text.replace("10.0.0.", "127.0.0.")
                .replace(":10911", ":" + ports.client())
                .replace(":10912", ":" + ports.raft())
                .replace(":10913", ":" + ports.http())
                .replaceAll(" -o (tidemark|rocketmq) ", " -o \\$(id -u) ")
                .replace(" -g tidemark ", " -g $(id -g) ")
                .replace("/etc/", root + "/etc/")
                .replace("/var/lib/", root + "/var/lib/")
                .replace("/opt/rocketmq", root + "/opt/rocketmq");
    }

    /** Runs the manual's commands in a directory, requires that each succeeds, and returns their output. */
    String run(Path directory, String commands) {
        return tryRun(directory, commands).requireSuccess();
    }

    /** As {@link #run}, for commands that may fail. */
    EndedProgram tryRun(Path directory, String commands) {
        ProcessBuilder shell =
                program("timeout", COMMAND_TIMEOUT, "bash", "-eu", "-o", "pipefail", "-c", localize(commands));
        return EndedProgram.of(shell.directory(directory.toFile()).redirectErrorStream(true), "");
    }

    /** Returns a program with this host's environment, which has no Tidemark settings and no proxy. */
    ProcessBuilder program(String... command) {
        ProcessBuilder program = new ProcessBuilder(command);
        Map<String, String> environment = program.environment();
        environment.keySet().removeIf(name -> name.startsWith("TIDEMARK_"));
        environment.put("no_proxy", "*");
        environment.put("HOME", root.toString());
        environment.merge("PATH", Machine.tree().resolve("scripts").toString(), (path, bin) -> bin + ":" + path);
        return program;
    }
}
