package io.tidemark.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts in a tree that is not built. Stand-ins record what they would build or install. */
class ScriptHelpTest {

    @TempDir
    Path root;

    @BeforeEach
    void copyScripts() throws IOException {
        ClusterNode.copyTree(Machine.tree().resolve("scripts"), root.resolve("scripts"));
        Files.copy(Machine.tree().resolve("pom.xml"), root.resolve("pom.xml"));
        Path bin = Files.createDirectory(root.resolve("bin"));
        for (String program : List.of("mvn", "apt-get", "micromamba")) {
            Files.writeString(bin.resolve(program), "#!/bin/sh\necho \"$0 $*\" >>\"${0%/*}/calls\"\nexit 1\n");
            Files.setPosixFilePermissions(bin.resolve(program), PosixFilePermissions.fromString("rwx------"));
        }
    }

    @Test
    void eachScriptShowsItsHelpWithoutBuildingOrInstalling() throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("scripts"), 2)) {
            assertThat(files.filter(file ->
                            Files.isRegularFile(file) && !file.getParent().endsWith("lib")))
                    .hasSizeGreaterThan(20)
                    .allSatisfy(script ->
                            assertThat(run(script, "--help").requireSuccess()).isNotBlank());
        }
        assertThat(root.resolve("bin/calls")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"failover, list, testing/failover", "bench, -l, bench", "scale, --version, bench"})
    void aToolBuildsItself(String script, String argument, String module) {
        assertThat(run(root.resolve("scripts").resolve(script), argument).code())
                .isNotZero();

        assertThat(root.resolve("bin/calls")).content().contains("package -DskipTests -pl " + module);
    }

    private EndedProgram run(Path script, String argument) {
        String path = "PATH=" + root.resolve("bin") + ":" + System.getenv("PATH");
        return EndedProgram.in(root, List.of("env", path, script.toString(), argument));
    }
}
