package io.tidemark.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.cluster.EndedProgram;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The helpers that the developer scripts share. */
class ToolchainTest {

    @ParameterizedTest
    @CsvSource({
        "true, Parallel",
        "tune_maven Serial, Serial",
        "export MAVEN_OPTS=-XX:+UseG1GC, G1",
        "export JAVA_TOOL_OPTIONS=-XX:+UseG1GC, G1"
    })
    void mavenKeepsTheCollectorThatTheCallerChose(String caller, String collector) {
        String script = """
        source ../scripts/lib/toolchain.sh
        unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS MAVEN_OPTS
        eval "$1"
        tune_maven Parallel -XX:+PrintCommandLineFlags
        mvn --version
        """;

        EndedProgram maven = EndedProgram.of(List.of("bash", "-c", script, "bash", caller));

        assertThat(maven.said()).contains("Apache Maven", "-XX:+Use" + collector + "GC");
    }
}
