package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.TidemarkMain;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** History across groups, and what the commands say about a deleted group, against a real node. */
@Tag("slow")
class AllGroupsHistoryTest {

    private static final PositionKey ORDERS = PositionKey.of("", "orders", "billing", 0);
    private static final PositionKey REFUNDS = PositionKey.of("", "refunds", "billing", 0);
    private static final PositionKey AUDIT = PositionKey.of("", "orders", "audit", 0);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    private String servers = "";

    @Test
    void aDeletedGroupIsExplainedAndOneUndoCoversSeveralGroups() throws Exception {
        LocalCluster cluster = clusters.create(directory, 1);
        servers = cluster.form().address().toString();
        try (TidemarkClient client = cluster.clientBuilder().build()) {
            long start = client.operation("")
                    .set(List.of(new Position(ORDERS, 10), new Position(REFUNDS, 20), new Position(AUDIT, 30)));
            Operation replay = client.operation("replay");
            replay.reset(List.of(new Position(ORDERS, 1)));
            long last = replay.reset(List.of(new Position(AUDIT, 2))).revision();
            assertThat(run("offsets history --since 1h -o csv", 0))
                    .containsSubsequence("reset,,orders,audit,0,30,2,", "reset,,orders,billing,0,10,1,");
            run("undo " + last + " --execute", 0);
            assertThat(client.fetch(ORDERS).offset()).contains(10L);
            assertThat(client.fetch(AUDIT).offset()).contains(30L);

            run("offsets delete --group billing --topic refunds --execute", 0);
            assertThat(run("offsets get --group billing --topic refunds", ExitCode.NOT_FOUND))
                    .doesNotContain("deleted");
            run("offsets delete --group billing --topic orders --reason retired --execute", 0);
            for (String line : List.of("groups describe billing", "offsets get --group billing")) {
                assertThat(run(line, ExitCode.NOT_FOUND))
                        .contains(
                                "The group billing was deleted at",
                                "from 127.0.0.1 (reason: retired). To undo: tidemark undo ",
                                "also undo");
            }
            assertThat(run("groups describe never", ExitCode.NOT_FOUND)).hasLineCount(1);
            assertThat(client.history()
                            .allGroupsAsOfRevision(Optional.of("orders"), start)
                            .items())
                    .map(sample -> sample.key())
                    .containsExactly(AUDIT, ORDERS);

            for (long offset : List.of(1L, 2L)) {
                client.commit(new Position(PositionKey.of("", "orders", "twice", 0), offset));
                run("groups delete twice --execute", 0);
            }
            assertThat(run("groups describe twice", ExitCode.NOT_FOUND))
                    .contains("To undo")
                    .doesNotContain("also undo");
        }
    }

    private String run(String line, int exitCode) {
        StringWriter printed = new StringWriter();
        PrintWriter printer = new PrintWriter(printed, true);
        Terminal terminal = new Terminal(printer, printer, false, Map.of("TIDEMARK_SERVERS", servers));
        assertThat(TidemarkMain.run(terminal, line.split(" ", -1)))
                .as("%s printed: %s", line, printed)
                .isEqualTo(exitCode);
        return printed.toString();
    }
}
