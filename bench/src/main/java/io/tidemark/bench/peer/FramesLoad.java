package io.tidemark.bench.peer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.bench.load.LoadMain;
import io.tidemark.client.ServerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs the load generator in its own process, so that every system gets the same load. */
final class FramesLoad {

    private static final JsonMapper JSON = new JsonMapper();
    private static final long SLACK_SECONDS = 300;

    /** Groups and queues of the positions. */
    static final int GROUPS = 1000;

    static final int QUEUES = 8;

    private FramesLoad() {}

    /** Measures a server that accepts RocketMQ's frames. */
    static Speed measure(ServerAddress server, Path directory, Work work, Duration warmUp, Duration counted)
            throws IOException, InterruptedException {
        Path json = directory.resolve("load.json");
        Files.deleteIfExists(json);
        List<String> arguments = List.of(
                "-Xmx1g",
                "-XX:+UseParallelGC",
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-Dslf4j.internal.verbosity=WARN",
                LoadMain.class.getName(),
                "--server=" + server,
                "--through=given",
                "--connections=" + work.connections(),
                "--in-flight=" + work.inFlight(),
                "--groups=" + GROUPS,
                "--queues=" + QUEUES,
                "--queries=" + (work.reads() ? 100 : 0),
                "--seed=1",
                "--warm-up=" + warmUp.toSeconds(),
                "--seconds=" + counted.toSeconds(),
                "--json=" + json);
        Duration timeout = warmUp.plus(counted).plusSeconds(SLACK_SECONDS);
        Jvms.run(directory.resolve("load"), Jvms.OWN_CLASS_PATH, arguments, timeout);
        JsonNode measured = JSON.readTree(json.toFile()).path("operations").path(work.reads() ? "query" : "commit");
        return new Speed(
                measured.path("perSecond").asDouble(),
                measured.path("latency").path("p50").asDouble(),
                measured.path("latency").path("p99").asDouble());
    }
}
