package io.tidemark.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndedProgramTest {

    @Test
    void returnsExitCodeAndAllOutput() {
        EndedProgram program = EndedProgram.of(List.of("sh", "-c", "echo first; echo second >&2; exit 3"));

        assertThat(program).isEqualTo(new EndedProgram(3, "first\nsecond"));
        assertThat(program.isGood()).isFalse();
    }

    @Test
    void passesInputAndClosesIt() {
        assertThat(EndedProgram.of(new ProcessBuilder("cat"), "some\nlines\n"))
                .isEqualTo(new EndedProgram(0, "some\nlines"));
    }

    @Test
    void missingProgramThrows() {
        assertThatThrownBy(() -> EndedProgram.of(List.of("no-such-program")))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("no-such-program");
    }

    @Test
    void runsInTheGivenDirectory(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("file"), "content");

        assertThat(EndedProgram.in(directory, List.of("cat", "file")).requireSuccess())
                .isEqualTo("content");
    }

    @Test
    void requireSuccessReportsTheExitCodeAndOutput() {
        assertThatThrownBy(new EndedProgram(3, "no such file")::requireSuccess)
                .hasMessageContainingAll("code 3", "no such file");
    }
}
