package io.tidemark.dist.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** {@code compose.yaml}, as Docker Compose reads it. */
class ComposeTest {

    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private final Map<String, Path> volumes = new HashMap<>();

    @BeforeEach
    void needsCompose() {
        Tools.assumeInstalled("docker-compose");
    }

    @Test
    void theBrokerIsOptionalAndKnowsAllNodes() throws IOException {
        assertThat(services().fieldNames()).toIterable().containsExactlyInAnyOrder("n1", "n2", "n3", "form");

        JsonNode all = services("--profile=rocketmq");

        assertThat(all.at("/broker/environment/JAVA_OPT_EXT").asText())
                .endsWith("-Dtidemark.servers="
                        + all.requiredAt("/n1/environment/TIDEMARK_SERVERS").asText());
        assertThat(Files.readString(Tools.PROJECT.resolve("Dockerfile")))
                .contains(" AS " + all.requiredAt("/broker/build/target").asText())
                .contains("ROCKETMQ_VERSION="
                        + all.requiredAt("/namesrv/image").asText().replaceFirst(".*:", ""));
    }

    @Test
    @Tag("slow")
    void onlyTheFirstUpBootstraps(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        JsonNode services = services();
        List<String> ready = Tools.strings(services.requiredAt("/n1/healthcheck/test"));
        ready = ready.subList(1, ready.size()); // after "CMD"
        try (Engine engine = new Engine(directory)) {
            List<Container> nodes = up(engine, services);
            for (Container node : nodes) {
                node.awaitHealthy(ready);
            }
            nodes.get(0).tidemark("offsets set --group billing --topic orders --queue 0 --offset 1000 --execute");
            assertThat(nodes.get(1).tidemark("offsets get --group billing --output csv"))
                    .contains(",orders,billing,0,1000,");

            nodes.forEach(Container::kill);
            NODES.forEach(volumes::remove);

            for (Container node : up(engine, services)) {
                node.awaitOutput("found no cluster");
                assertThat(node.exec(engine.image().healthCheck()).code()).isZero();
                assertThat(node.exec(ready).said()).contains("\"ready\":false");
            }
        }
    }

    /** Starts all services, waits until "form" has succeeded, and returns the nodes. */
    private List<Container> up(Engine engine, JsonNode services) throws Exception {
        List<Container> nodes = new ArrayList<>();
        for (String node : NODES) {
            nodes.add(start(engine, node, services.required(node)));
        }
        start(engine, "form", services.required("form")).awaitSuccess();
        return nodes;
    }

    private Container start(Engine engine, String name, JsonNode service) throws IOException {
        Map<String, String> environment = new HashMap<>(
                Map.of("TIDEMARK_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MaxRAM=1536m"));
        service.path("environment").forEachEntry((variable, value) -> environment.put(variable, value.asText()));
        Map<String, Path> mounts = new HashMap<>();
        for (JsonNode mount : service.path("volumes")) {
            String volume = mount.path("source").asText();
            if (!volumes.containsKey(volume)) {
                volumes.put(volume, engine.newVolume());
            }
            mounts.put(mount.path("target").asText(), Objects.requireNonNull(volumes.get(volume)));
        }
        JsonNode entryPoint = service.path("entrypoint");
        Container container = engine.start(
                name,
                environment,
                mounts,
                entryPoint.isEmpty() ? engine.image().entryPoint() : Tools.strings(entryPoint));
        engine.publish(container);
        return container;
    }

    private static JsonNode services(String... options) {
        List<String> command =
                new ArrayList<>(List.of("docker-compose", "--file=" + Tools.PROJECT.resolve("compose.yaml")));
        command.addAll(List.of(options));
        command.addAll(List.of("config", "--format=json"));
        return Tools.json(Tools.run(command)).required("services");
    }
}
