package io.tidemark.dist.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.failover.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/** A process that runs as the image's user, without capabilities, in the image's read-only root directory. */
final class Container {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Runs in the private mount namespace that "ip netns exec" creates, so the mounts end with the container. */
    private static final String MOUNT_AND_RUN = """
            root=$1 files=$2
            shift 2
            mount -n --bind -o ro "$root" "$root"
            while [ "$1" != -- ]; do
                mount -n "$1" "$2" "$root$3"
                shift 3
            done
            shift
            mount -n -t tmpfs tmpfs "$root/tmp"
            mount -n --bind "$files/hosts" "$root/etc/hosts"
            mount -n --bind "$files/nsswitch.conf" "$root/etc/nsswitch.conf"
            exec "$@"
            """;

    private final Image image;
    private final String namespace;
    private final String host;
    private final String address;
    private final Path files;
    private final Map<String, String> environment;
    private final Map<String, Path> mounts;
    private @Nullable Process process;

    Container(
            Image image,
            String namespace,
            String host,
            String address,
            Path files,
            Map<String, String> environment,
            Map<String, Path> mounts) {
        this.image = image;
        this.namespace = namespace;
        this.host = host;
        this.address = address;
        this.files = files;
        this.environment = new HashMap<>(image.environment());
        this.environment.putAll(environment);
        this.mounts = mounts;
    }

    String namespace() {
        return namespace;
    }

    String host() {
        return host;
    }

    String address() {
        return address;
    }

    Path hostsFile() {
        return files.resolve("hosts");
    }

    void start(List<String> command) throws IOException {
        Files.writeString(files.resolve("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files\n");
        Files.createDirectories(image.root().resolve("tmp"));
        List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", namespace, "sh", "-ec", MOUNT_AND_RUN, "sh"));
        all.addAll(List.of(image.root().toString(), files.toString()));
        for (Path system : Image.systemDirectories()) {
            all.addAll(mount("-obind,ro", system, system.toString()));
        }
        for (String kernel : List.of("/dev", "/proc", "/sys")) {
            all.addAll(mount("--rbind", Path.of(kernel), kernel));
        }
        for (Map.Entry<String, Path> volume : mounts.entrySet()) {
            all.addAll(mount("--bind", volume.getValue(), volume.getKey()));
        }
        all.add("--");
        all.addAll(inRoot(command));
        process = new ProcessBuilder(all)
                .redirectOutput(files.resolve("stdout").toFile())
                .redirectError(files.resolve("stderr").toFile())
                .start();
    }

    /** Runs another command in the container, as "kubectl exec" does. */
    EndedProgram exec(List<String> command) {
        List<String> all =
                new ArrayList<>(List.of("nsenter", "--target=" + process().pid(), "--mount", "--net"));
        all.addAll(inRoot(command));
        return EndedProgram.of(all);
    }

    /** Runs the command line in the container and returns its output. It must succeed. */
    String tidemark(String arguments) {
        EndedProgram ended = exec(List.of(("tidemark " + arguments).split(" ", -1)));
        assertThat(ended.code()).as("tidemark %s: %s", arguments, ended.said()).isZero();
        return ended.said();
    }

    /** Waits until a health check passes. Fails at once if the container exits. */
    void awaitHealthy(List<String> check) {
        polling().untilAsserted(() -> {
            EndedProgram ended = exec(check);
            assertThat(ended.code()).as("%s: %s", files, ended.said()).isZero();
        });
    }

    /** Waits until the standard output contains a text. Fails at once if the container exits. */
    void awaitOutput(String text) {
        polling().alias(text + " in " + files).until(() -> output().contains(text));
    }

    /** Writes a line to the standard input. */
    void send(String line) throws IOException {
        process().outputWriter().append(line).append('\n').flush();
    }

    /** Sends SIGTERM, and expects exit code 0. */
    void stop() throws IOException, InterruptedException {
        process().destroy();
        awaitSuccess();
    }

    void awaitSuccess() throws IOException, InterruptedException {
        assertThat(process().waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as("%s has exited", files)
                .isTrue();
        assertThat(process().exitValue()).as("%s: %s", files, errors()).isZero();
    }

    void kill() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }

    String output() throws IOException {
        return Files.readString(files.resolve("stdout"));
    }

    String errors() throws IOException {
        return Files.readString(files.resolve("stderr"));
    }

    private ConditionFactory polling() {
        return await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .failFast(() -> {
                    if (!process().isAlive()) {
                        throw new AssertionError(
                                files + " exited with " + process().exitValue() + ": " + errors());
                    }
                });
    }

    private List<String> mount(String option, Path source, String target) throws IOException {
        Files.createDirectories(Path.of(image.root() + target));
        return List.of(option, source.toString(), target);
    }

    private List<String> inRoot(List<String> command) {
        List<String> all = new ArrayList<>(List.of(
                "chroot",
                "--userspec=" + image.user(),
                "--groups=",
                image.root().toString(),
                "env",
                "-i"));
        environment.forEach((name, value) -> all.add(name + "=" + value));
        all.addAll(command);
        return all;
    }

    private Process process() {
        return Objects.requireNonNull(process, "the container was not started");
    }
}
