package io.tidemark.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy of scripts/test and scripts/dev/lint, with stand-ins for the programs that they run. */
class TestScriptTest {

    private static final String MAVEN = """
    for _ in {1..20}; do echo '[INFO] Building Tidemark'; done
    echo '[INFO] Tests run: 7, Failures: 0, Errors: 0, Skipped: 0'
    echo '[INFO] BUILD SUCCESS'
    """;

    @Test
    void theLongRunCountsTheStaticChecksAndGoesOnToTheTests(@TempDir Path root) throws IOException {
        Files.createDirectories(root.resolve("scripts/lib"));
        Files.createDirectories(root.resolve("scripts/dev"));
        Files.createDirectories(root.resolve("bin"));
        for (String file :
                List.of("scripts/test", "scripts/dev/lint", "scripts/lib/toolchain.sh", "scripts/lib/java.sh")) {
            Files.copy(Path.of("..", file), root.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        for (String file : List.of("scripts/dev/build", "scripts/dev/examples", "bin/shellcheck", "bin/actionlint")) {
            standIn(root.resolve(file), "exit 0");
        }
        // The test must install nothing.
        standIn(root.resolve("bin/apt-get"), "exit 1");
        standIn(root.resolve("bin/micromamba"), "exit 1");
        standIn(root.resolve("bin/mvn"), MAVEN);
        String path = "PATH=" + root.resolve("bin") + ":" + System.getenv("PATH");

        EndedProgram test = EndedProgram.of(List.of("env", path, root + "/scripts/test", "--all", "tests"));

        assertThat(test.said()).contains("lint: 3 passed", "10 passed, 0 failed, 0 skipped");
        assertThat(test.code()).isZero();
    }

    private static void standIn(Path program, String body) throws IOException {
        Files.writeString(program, "#!/usr/bin/env bash\n" + body);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }
}
