package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.cli.TidemarkMain;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.HeldException;
import io.tidemark.client.ReadOptions;
import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands under "Undo a mistake" in docs/operating/backup-and-restore.md against a cluster whose clients keep
 * committing.
 */
@Tag("slow")
class RepairRunbookTest {

    private static final String DOCUMENTED_BACKUP = "/var/backups/offsets-Mon.json";

    private static final PositionKey REWOUND = PositionKey.of("", "orders", "billing", 0);
    private static final PositionKey SKIPPED = PositionKey.of("broker-b", "orders", "billing", 0);
    private static final PositionKey DELETED = PositionKey.of("", "refunds", "billing", 0);
    private static final PositionKey OTHER_GROUP = PositionKey.of("", "orders", "audit", 0);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @Test
    void restoresOneGroupFromABackupWhileOthersKeepCommitting() throws Exception {
        LocalCluster cluster = clusters.create(directory.resolve("cluster"), 3);
        cluster.set("electionTimeoutMillis", "2000"); // keeps a busy machine from causing an election
        ClusterNode node = cluster.form();
        String backup = directory.resolve("backup.json").toString();
        try (TidemarkClient client = TidemarkClient.builder()
                        .servers(node.address())
                        .deadline(ClusterNode.PATIENCE)
                        .build();
                LedgerWriter bystander = LedgerWriter.start("bystander", cluster.nodes())) {
            client.commitAll(Stream.of(REWOUND, SKIPPED, DELETED, OTHER_GROUP)
                    .map(key -> new Position(key, 1_000))
                    .toList());
            bystander.awaitAcknowledged(20);
            run(node, "backup " + backup);
            client.commit(new Position(OTHER_GROUP, 2_000));

            run(node, "offsets reset --group billing --topic orders --to-offset 0 --execute");
            run(node, "offsets reset --group billing --topic orders --broker broker-b --to-offset 9000 --execute");
            run(node, "offsets delete --group billing --topic refunds --execute");
            // One consumer has already restarted from the wrong offset, and keeps running during the repair.
            assertThat(client.fetch(SKIPPED, ReadOptions.linearizable().takingOver())
                            .offset())
                    .hasValue(9_000L);
            client.commit(new Position(SKIPPED, 9_010));

            for (String command : runbook()) {
                run(node, command.replace(DOCUMENTED_BACKUP, backup));
            }

            assertThatThrownBy(() -> client.commit(new Position(SKIPPED, 9_020)))
                    .isInstanceOf(HeldException.class);
            for (PositionKey key : List.of(REWOUND, SKIPPED, DELETED)) {
                assertThat(client.fetch(key, ReadOptions.linearizable().takingOver())
                                .offset())
                        .hasValue(1_000L);
                assertThat(client.commit(new Position(key, 1_001))).isPositive();
            }
            assertThat(client.fetch(OTHER_GROUP).offset()).hasValue(2_000L);
            bystander.stop();
            bystander.requireKept(node);
        }
    }

    private static List<String> runbook() throws IOException {
        List<String> commands = Files.readAllLines(Path.of("../docs/operating/backup-and-restore.md")).stream()
                .dropWhile(line -> !line.equals("## Undo a mistake"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("tidemark "))
                .map(line -> line.substring("tidemark ".length()))
                .toList();
        assertThat(commands).isNotEmpty();
        return commands;
    }

    private static void run(ClusterNode node, String command) {
        StringWriter output = new StringWriter();
        PrintWriter printer = new PrintWriter(output, true);
        String[] arguments = (command + " --server " + node.address()).split(" ", -1);
        int exitCode = TidemarkMain.run(new Terminal(printer, printer, false, Map.of()), arguments);
        assertThat(exitCode).as("exit code of %s: %s", command, output).isZero();
    }
}
