package io.tidemark.server.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testkit.Release;
import io.tidemark.testkit.cluster.ScriptLauncher;
import io.tidemark.testkit.cluster.ServerLauncher;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Starts some nodes of a cluster from this build, and the others from an earlier release. */
final class MixedBuilds {

    private MixedBuilds() {}

    /**
     * Returns the launcher, or skips the test if the release is not built.
     *
     * @param upgraded the names of the nodes that start from this build; read at each start
     */
    static ServerLauncher launcher(Release release, Path directory, Set<String> upgraded) {
        assumeTrue(release.isBuilt(), release.requirement());
        ServerLauncher released =
                new ScriptLauncher(release.tree(), "256m", List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        ServerLauncher current = NodeJvm.prepared();
        return (logs, temporary, options) -> {
            boolean isUpgraded = upgraded.stream().anyMatch(name -> logs.startsWith(directory.resolve(name)));
            return (isUpgraded ? current : released).command(logs, temporary, options);
        };
    }
}
