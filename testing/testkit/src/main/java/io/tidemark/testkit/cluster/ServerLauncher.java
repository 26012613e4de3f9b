package io.tidemark.testkit.cluster;

import java.nio.file.Path;
import java.util.List;

/** Builds the command that starts a node. */
@FunctionalInterface
public interface ServerLauncher {

    /**
     * Returns the command that execs the server, without the arguments that {@code scripts/server} takes.
     *
     * @param logs the directory for logs and crash reports
     * @param temporary the directory for temporary files
     * @param jvmOptions JVM options in addition to the launcher's own
     */
    List<String> command(Path logs, Path temporary, List<String> jvmOptions);
}
