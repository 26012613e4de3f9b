package io.tidemark.dist.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code compose.yaml}, as Docker Compose reads it. */
class ComposeTest {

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

    private static JsonNode services(String... options) {
        List<String> command =
                new ArrayList<>(List.of("docker-compose", "--file=" + Tools.PROJECT.resolve("compose.yaml")));
        command.addAll(List.of(options));
        command.addAll(List.of("config", "--format=json"));
        return Tools.json(Tools.run(command)).required("services");
    }
}
