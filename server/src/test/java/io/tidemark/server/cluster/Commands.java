package io.tidemark.server.cluster;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.TidemarkMain;
import io.tidemark.cli.output.Terminal;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;

/** Runs {@code tidemark} commands in the test's JVM. */
final class Commands {

    private Commands() {}

    /** Runs a command that must succeed, and returns its output. */
    static String run(String... arguments) {
        return run(0, arguments);
    }

    /** Runs a command that must exit with this code, and returns its output. */
    static String run(int expected, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter printer = new PrintWriter(output, true);
        int exitCode = TidemarkMain.run(new Terminal(printer, printer, false, Map.of()), arguments);
        assertThat(exitCode)
                .as("exit code of %s, which printed: %s", List.of(arguments), output)
                .isEqualTo(expected);
        return output.toString();
    }

    /** Returns the value of {@code --config} for a node that has been started. */
    static String settings(ClusterNode node) {
        return node.directory().resolve("tidemark.conf").toString();
    }

    /** Returns the value of {@code --server} for these nodes. */
    static String addresses(List<ClusterNode> nodes) {
        return nodes.stream().map(node -> node.address().toString()).collect(joining(","));
    }
}
