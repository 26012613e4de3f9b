package io.tidemark.scenarios.safety;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.Signals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Copies and exchanges data directories, as an operator or a volume manager does. */
public final class Directories {

    private Directories() {}

    /** Copies a directory with its files' times to a sibling, and returns the copy. */
    public static Path copy(Path directory) throws IOException {
        Path copy = directory.resolveSibling(directory.getFileName() + ".copy");
        EndedProgram cp = EndedProgram.of(List.of("cp", "-a", directory.toString(), copy.toString()));
        if (!cp.isGood()) {
            throw new IOException("cannot copy " + directory + ": " + cp.said());
        }
        return copy;
    }

    /** Copies the store of a running broker at one instant, as a snapshot of its volume does. */
    public static Path snapshot(Broker broker) throws IOException {
        Signals.send("STOP", broker.process().process());
        try {
            return copy(broker.store());
        } finally {
            Signals.send("CONT", broker.process().process());
        }
    }

    /** Renames a directory, and returns its new path. */
    public static Path moveAside(Path directory) throws IOException {
        return Files.move(directory, directory.resolveSibling(directory.getFileName() + ".aside"));
    }

    /** Deletes a directory if it exists, and moves another one into its place. */
    public static void replace(Path directory, Path replacement) throws IOException {
        ClusterNode.deleteTree(directory);
        Files.move(replacement, directory);
    }
}
