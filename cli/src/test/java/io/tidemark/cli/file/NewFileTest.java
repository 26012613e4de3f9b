package io.tidemark.cli.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.cli.exit.CommandFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewFileTest {

    @TempDir
    Path directory;

    @Test
    void fileCreatedConcurrentlyIsKept() throws Exception {
        Path path = directory.resolve("backup.json");
        NewFile file = NewFile.at(path, false);

        assertThatThrownBy(() -> file.write(part -> {
                    Files.writeString(path, "another");
                    return Files.writeString(part, "ours");
                }))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContainingAll("already exists", "--overwrite");

        assertThat(path).hasContent("another");
        assertThat(directory).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void concurrentWritersOfOnePathDoNotInterfere() throws Exception {
        Path path = directory.resolve("backup.json");
        Path written = NewFile.at(path, true).write(part -> {
            Files.writeString(part, "first");
            Path other = NewFile.at(path, true).write(otherPart -> Files.writeString(otherPart, "second"));
            assertThat(other).doesNotExist();
            assertThat(path).hasContent("second");
            return part;
        });
        assertThat(written).doesNotExist();
        assertThat(path).hasContent("first");
    }
}
