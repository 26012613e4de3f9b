package io.tidemark.server.metrics;

import io.tidemark.failover.cluster.EndedProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Prometheus's own checker of its files, where it is installed. */
final class Promtool {

    private Promtool() {}

    /** Returns the output, and fails with it if promtool finds a problem. */
    static String run(Path directory, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("promtool"));
        command.addAll(arguments);
        return EndedProgram.in(directory, command).requireSuccess();
    }
}
