package io.tidemark.scenarios.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PowerSupplyTest {

    @Test
    void theLogLosesExactlyTheBytesAfterTheFlushedPosition(@TempDir Path log) throws IOException {
        Path flushed = Files.write(log.resolve("00"), new byte[] {1, 2, 3});
        Path partial = Files.write(log.resolve("03"), new byte[] {4, 5, 6});
        Path unflushed = Files.write(log.resolve("06"), new byte[] {7, 0, 0});

        assertThat(PowerSupply.zeroFrom(log, 4)).isEqualTo(3);

        assertThat(flushed).hasBinaryContent(new byte[] {1, 2, 3});
        assertThat(partial).hasBinaryContent(new byte[] {4, 0, 0});
        assertThat(unflushed).hasBinaryContent(new byte[3]);
    }
}
