package io.tidemark.dist.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A directory in which a test runs Docker's commands as a user types them. The project has a name of its own, so the
 * cleanup cannot delete a developer's volumes. The directory stays, with the containers' logs.
 */
final class ComposeProject implements AfterEachCallback {

    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final Path TREE = Path.of("..").toAbsolutePath().normalize();
    private static final Path RESOURCES = Path.of("src/test/resources/image");
    private static final String PODMAN_AS_DOCKER =
            "docker() { if [[ $1 == compose ]]; then docker-compose \"${@:2}\"; else podman --remote \"$@\"; fi; }\n";

    private final String name = "tidemark-test-" + UUID.randomUUID().toString().substring(0, 8);
    private final Path directory = TREE.resolve("target/test-image/" + name);

    /** Sets up the source tree's {@code compose.yaml}. */
    void useShippedFile() throws IOException {
        use(Files.readString(TREE.resolve("compose.yaml")), "shipped.yaml");
    }

    /** Sets up a Compose file, with a resource that overrides its images and adds the test's services. */
    void use(String yaml, String override) throws IOException {
        Files.createDirectories(directory);
        edit(yaml);
        Files.copy(RESOURCES.resolve(override), directory.resolve("compose.override.yaml"));
    }

    /** Replaces the Compose file, and keeps its override. */
    void edit(String yaml) throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), yaml);
    }

    /** Returns the output of shell commands, which must succeed. */
    String run(String commands) {
        EndedProgram ended = attempt(commands);
        assertThat(ended.code()).as("%s: %s", commands, ended.said()).isZero();
        return ended.said();
    }

    EndedProgram attempt(String commands) {
        return EndedProgram.of(shell(commands, TIMEOUT.multipliedBy(2)).redirectErrorStream(true), "");
    }

    /** Repeats commands until they succeed. */
    String awaitSuccess(String commands) {
        return await(commands)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> attempt(commands), EndedProgram::isGood)
                .said();
    }

    /** Runs the health check itself, because Podman schedules none without systemd. */
    void awaitReady(String... nodes) {
        for (String node : nodes) {
            awaitSuccess("docker compose exec " + node + " healthcheck ready");
        }
    }

    /** Returns a Go template's value for the container of a service. */
    String inspect(String service, String template) {
        return run("docker inspect --format '" + template + "' " + name + "-" + service + "-1");
    }

    ProcessBuilder shell(String commands, Duration limit) {
        boolean podman = System.getProperty("tidemark.test.engine").equals("podman");
        ProcessBuilder shell = new ProcessBuilder(
                "timeout",
                "--verbose",
                limit.toSeconds() + "s",
                "bash",
                "-ec",
                (podman ? PODMAN_AS_DOCKER : "") + commands);
        shell.environment().keySet().removeIf(variable -> variable.startsWith("COMPOSE_"));
        shell.environment().putAll(Map.of("COMPOSE_PROJECT_NAME", name, "TREE", TREE.toString()));
        return shell.directory(directory.toFile());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        System.out.println("The logs of " + context.getDisplayName() + " are in " + directory);
        try {
            run("docker compose --profile '*' logs --no-color >containers.log");
        } finally {
            run("docker compose --profile '*' down --volumes --remove-orphans --timeout 0");
        }
    }
}
