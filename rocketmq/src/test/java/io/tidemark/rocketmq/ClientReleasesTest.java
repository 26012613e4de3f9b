package io.tidemark.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.RocketMqJars;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks on each release of RocketMQ's client that the plug-in finds its consumer, and can send each of its requests to a broker. */
@Tag("slow")
@ExtendWith(Deployment.Shared.class)
class ClientReleasesTest {
    private final RocketMqCluster rocketMq;

    ClientReleasesTest(Deployment deployment) {
        this.rocketMq = deployment.rocketMq();
    }

    static List<String> releases() {
        return RocketMqJars.releases("rocketmq.clients");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void thePluginReachesAllThatItNeeds(String version, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        String topic = "requests-" + version.replace('.', '-');
        rocketMq.createTopic(topic, 2);
        rocketMq.send(new MessageQueue(topic, RocketMqCluster.BROKER, 0), 3);

        try (JavaProcess requests = ClientRelease.start(
                version, directory, BrokerRequests.class, List.of(rocketMq.nameServerAddress(), topic))) {
            int exitCode = requests.awaitExit();
            assertThat(exitCode).as("%s", requests.printed()).isZero();
        }
    }

    @Test
    void theManualListsTheseReleases() throws IOException {
        assertThat(Files.readString(Path.of("../docs/using/rocketmq-consumers.md")))
                .containsIgnoringWhitespaces("clients: " + String.join(", ", releases()) + ".");
    }
}
