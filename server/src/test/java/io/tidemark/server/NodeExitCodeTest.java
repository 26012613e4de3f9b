package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class NodeExitCodeTest {

    @Test
    void systemdDoesNotRestartAfterExitCodesThatNeedAnOperator() throws IOException {
        assertThat(Files.readAllLines(Path.of("..", "conf", "systemd", "tidemark@.service")))
                .contains("RestartPreventExitStatus=%d %d %d"
                        .formatted(
                                NodeExitCode.BAD_SETTINGS.code(),
                                NodeExitCode.DATA_REFUSED.code(),
                                NodeExitCode.WIPED.code()));
    }
}
