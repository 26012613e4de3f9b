package io.tidemark.dist.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.version.BuildVersion;
import io.tidemark.testkit.cluster.EndedProgram;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command line in a node's container, where it inherits the variables that are meant for the node. */
class CommandLineScriptTest {

    private static final String TIDEMARK =
            Tools.PROJECT.resolve("scripts/tidemark").toString();

    @ParameterizedTest
    @CsvSource({
        "JAVA_TOOL_OPTIONS=-XX:+UseG1GC, G1",
        "JDK_JAVA_OPTIONS=-XX:+UseParallelGC, Parallel",
        "_JAVA_OPTIONS=-XX:+UseG1GC, G1",
        "JAVA_TOOL_OPTIONS=-XX:+UseContainerSupport -XX:MaxGCPauseMillis=50, Serial"
    })
    void startsWithTheCollectorThatTheEnvironmentChose(String variable, String collector) {
        EndedProgram tidemark =
                EndedProgram.of(List.of("env", variable + " -XX:+PrintCommandLineFlags", TIDEMARK, "--version"));

        assertThat(tidemark.said()).contains("-XX:+Use" + collector + "GC", "tidemark " + BuildVersion.CURRENT);
        assertThat(tidemark.code()).isZero();
    }
}
