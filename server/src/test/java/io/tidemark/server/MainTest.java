package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.server.StoreFactory.OpenStore;
import io.tidemark.testkit.cluster.JavaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exit codes of real processes. */
@Tag("system")
class MainTest {

    @TempDir
    Path directory;

    @Test
    void aBadSettingIsExitCode2AndNamedOnStandardError() throws Exception {
        Path config = directory.resolve("tidemark.conf");
        Files.writeString(config, "listenport=1\n");

        try (JavaProcess process = start(Main.class, config)) {
            assertThat(process.awaitExit()).isEqualTo(2);
            assertThat(String.join("\n", process.printed()))
                    .contains(config + ":1: listenport=1", "closest is listenPort", "nodeId is missing");
        }
    }

    @Test
    void sigtermIsAnOrderedStopWithExitCode0() throws Exception {
        Path config = directory.resolve("tidemark.conf");
        Files.writeString(config, """
                nodeId=n1
                members=n1=127.0.0.1:10912
                listenPort=0
                httpPort=0
                storePathRootDir=%s
                """.formatted(directory.resolve("data")));
        try (JavaProcess process = start(SignalledNode.class, config)) {
            process.await("the node is open", () -> process.printed().contains("open"));

            process.stop();

            assertThat(process.printed()).contains("store closed");
            assertThat(process.awaitExit()).isZero();
        }
    }

    private JavaProcess start(Class<?> main, Path config) {
        return JavaProcess.start(directory, List.of("-Xmx64m", main.getName(), "--config", config.toString()));
    }

    /** A process like a node's, with a store that does nothing. It prints its events to standard output. */
    static final class SignalledNode {

        private SignalledNode() {}

        public static void main(String[] arguments) {
            Main.exit(
                    (settings, host) -> {
                        System.out.println("open");
                        return new OpenStore(
                                new StartingStore(settings.store().nodeId(), host.troubles(), Runnable::run),
                                () -> System.out.println("store closed"));
                    },
                    arguments);
        }
    }
}
