package io.tidemark.dist.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes under a memory limit that the kernel enforces. */
@NeedsEngine
class MemoryLimitTest {

    private static final String[] NODES = {"n1", "n2", "n3"};
    private static final long DOCUMENTED_BYTES = 1536L << 20;
    private static final int DOCUMENTED_POSITIONS = 3_000_000;

    @RegisterExtension
    final ComposeProject project = new ComposeProject();

    @BeforeEach
    void useShippedFile() throws IOException {
        project.useShippedFile();
    }

    @Test
    void theDocumentedMinimumHoldsAFullTableAndASmallerNodeSaysThatItCannot() {
        project.run("docker compose up --detach");
        project.awaitReady(NODES);

        String positions = project.run(RunningLoad.command(FullTable.class) + " 2>FullTable.log");
        System.out.println("positions in a full table: " + positions);
        assertThat(Integer.parseInt(positions)).isGreaterThanOrEqualTo(DOCUMENTED_POSITIONS);
        // The command line shares the limit of the node in whose container it runs.
        project.run("docker compose exec n1 tidemark backup /var/lib/tidemark/offsets.json");
        assertNoNodeWasRestarted();

        project.run("docker compose kill n3; docker compose rm --force --stop n3");
        EndedProgram smaller = runN3("512m", "64m");
        assertThat(smaller.said()).contains("the kernel may kill this node", "out of memory with TIDEMARK_HEAP=64m");
        assertThat(smaller.code()).isEqualTo(3);

        project.run("docker compose up --detach n3");
        assertNoNodeWasRestarted();
    }

    @Test
    void aLimitInWhichAnEmptyNodeCannotRunIsRejected() {
        EndedProgram node = runN3("64m", "35%");

        assertThat(node.said()).contains("memory limit of 64 MiB", "Raise the limit");
        assertThat(node.code()).isEqualTo(2);
    }

    /** Does not use {@code --rm}, with which Podman 4 reports every exit code as 0. */
    private EndedProgram runN3(String limit, String heap) {
        return project.attempt("""
                echo 'services: {n3: {mem_limit: %s, memswap_limit: %s}}' >limit.yaml
                docker compose -f compose.yaml -f compose.override.yaml -f limit.yaml \\
                    run --use-aliases --env TIDEMARK_HEAP=%s --entrypoint timeout n3 120 server
                """.formatted(limit, limit, heap));
    }

    private void assertNoNodeWasRestarted() {
        project.awaitReady(NODES);
        for (String node : NODES) {
            assertThat(project.inspect(node, "{{.HostConfig.Memory}} {{.RestartCount}}"))
                    .as(node)
                    .isEqualTo(DOCUMENTED_BYTES + " 0");
        }
    }
}
