package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.failover.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JVM prints its complaints about compiler commands to standard output, which may be a JSON log. */
class CompilerCommandsTest {
    private static final Path FILE = Path.of("..", "scripts", "lib", "server.compiler");

    @Test
    void theJvmReadsTheFileSilently(@TempDir Path directory) throws IOException {
        Path copy = Files.copy(FILE, directory.resolve("a name with blanks"));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        assertThat(EndedProgram.of(List.of(java, "-XX:CompileCommandFile=" + copy, "-version")))
                .isEqualTo(EndedProgram.of(List.of(java, "-version")));
    }

    @Test
    void everyPatternForTidemarkMatchesAMethod() throws IOException {
        Pattern command = Pattern.compile("(io/tidemark/[\\w/$]+)\\.(\\S+)");

        assertThat(command.matcher(Files.readString(FILE)).results())
                .isNotEmpty()
                .allSatisfy(found -> assertThat(
                                Class.forName(found.group(1).replace('/', '.')).getDeclaredMethods())
                        .anyMatch(method ->
                                method.getName().matches(found.group(2).replace("*", ".*"))));
    }
}
