package io.tidemark.dist.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.InstalledProgram;
import java.nio.file.Path;
import java.util.List;

/** Runs the programs that the container tests need, and parses their output. */
final class Tools {

    static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();

    private static final ObjectMapper JSON = new ObjectMapper();

    private Tools() {}

    static void assumeInstalled(String program) {
        assumeTrue(
                new InstalledProgram(program).isThere(),
                program + " is not on the PATH; scripts/test --all installs it");
    }

    /** Returns the standard output of a command, which must succeed. */
    static String run(String... command) {
        return run(List.of(command));
    }

    static String run(List<String> command) {
        return run(command, "");
    }

    private static String run(List<String> command, String input) {
        EndedProgram ended =
                EndedProgram.of(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT), input);
        assertThat(ended.code()).as("%s: %s", command, ended.said()).isZero();
        return ended.said();
    }

    /** Parses YAML documents with Helm. */
    static List<JsonNode> manifests(String yaml) {
        return run(List.of("helm", "template", "src/test/resources/yaml-to-json", "--set-file=text=-"), yaml)
                .lines()
                .filter(line -> line.startsWith("{"))
                .map(Tools::json)
                .toList();
    }

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new AssertionError("not JSON: " + text, e);
        }
    }

    static List<String> strings(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
