package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.cli.TidemarkMain;
import io.tidemark.cli.output.Terminal;
import io.tidemark.testkit.OwnThread;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/using/history.md against a real node, and restores its history from a backup. */
@Tag("slow")
class HistoryCommandsTest {

    private static final Pattern UNDO = Pattern.compile("To undo: tidemark (undo [0-9]+)");

    /** More than two batches of an import. */
    private static final int QUEUES = 2_500;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    private String servers = "";

    @Test
    void everyChangeCanBeUndoneEvenAfterARestore() throws Exception {
        LocalCluster cluster = clusters.create(directory.resolve("cluster"), 1);
        ClusterNode node = cluster.form();
        servers = node.address().toString();
        run("offsets set --group billing --topic orders --queue 0-2 --offset 100 --execute");
        run("offsets set --group canary --topic orders --queue 2-3 --offset 7 --execute");
        run("bookmarks create start --group billing --execute");
        List<String> start = table();

        Path file = Files.writeString(
                directory.resolve("offsets.csv"),
                IntStream.range(0, QUEUES)
                        .mapToObj(queue -> "orders,billing," + queue + ",500\n")
                        .collect(Collectors.joining("", "topic,group,queueId,offset\n", "")));
        for (String change : List.of(
                "offsets set --group billing --topic orders --queue 2-4 --offset 9",
                "offsets import " + file + " --reset",
                "offsets reset --group billing --all-topics --shift -10",
                "groups clone billing canary",
                "offsets delete --topic orders")) {
            String undo = undoOf(change + " --reason trial");
            List<String> changed = table();
            String redo = undoOf(undo);
            assertThat(table())
                    .as("after the undo of %s", change)
                    .isEqualTo(start)
                    .isNotEqualTo(changed);
            String again = undoOf(redo);
            assertThat(table()).as("after the redo of %s", change).isEqualTo(changed);
            undoOf(again);
        }

        String mistake = watched("offsets reset --group billing --topic orders --to-offset 0 --reason mistake");
        long before = Long.parseLong(mistake.substring("undo ".length())) - 1;
        for (String target : List.of("--to-bookmark start", "--group billing --all-topics --as-of " + before)) {
            String undo = undoOf("offsets reset " + target);
            assertThat(table()).as(target).isEqualTo(start);
            undoOf(undo);
        }

        String backup = directory.resolve("offsets.json") + " --history " + directory.resolve("history.gz");
        run("backup " + backup);
        run("offsets reset --group billing --topic orders --to-offset 1 --reason late --execute");
        node.kill();
        assertThat(run("dump-log " + node.data())).containsPattern("ResetOffsets .* reset .* late");
        run("restore " + backup + " --config " + node.directory().resolve("tidemark.conf") + " --replace --execute");
        node.start();
        cluster.awaitFollows(node);
        await().atMost(ClusterNode.PATIENCE)
                .untilAsserted(
                        () -> assertThat(run("offsets history --group billing")).contains("mistake"));
        assertThat(run("offsets history --group billing")).doesNotContain(" late");
        undoOf(mistake);
        assertThat(table()).isEqualTo(start);
        assertThat(run("bookmarks list start -o csv")).contains(",orders,billing,2,100");
        run("bookmarks delete start --execute");
        assertThat(run("bookmarks list")).doesNotContain("start");
    }

    /** Executes a change of three positions to offset 0 while a watch runs, and returns its undo command. */
    private String watched(String change) {
        StringWriter printed = new StringWriter();
        CompletableFuture<String> watch =
                OwnThread.supply(() -> run("offsets watch --group billing --limit 3 -o json", printed));
        await().atMost(ClusterNode.PATIENCE).until(() -> printed.toString().contains("Watching 3 positions"));
        String undo = undoOf(change);
        assertThat(watch)
                .succeedsWithin(ClusterNode.PATIENCE)
                .asString()
                .contains("\"queueId\":2,\"from\":100,\"to\":0");
        return undo;
    }

    /** Executes a change and returns the undo command that it printed. */
    private String undoOf(String change) {
        String printed = run(change + " --execute");
        Matcher undo = UNDO.matcher(printed);
        assertThat(undo.find()).as(printed).isTrue();
        return undo.group(1);
    }

    /** Leaves out the column exportCheck, which depends on the cluster's id, and so changes in a restore. */
    private List<String> table() {
        return run("offsets export - --format csv")
                .lines()
                .filter(line -> line.startsWith(","))
                .map(line -> line.substring(0, line.lastIndexOf(',')))
                .sorted()
                .toList();
    }

    private String run(String line) {
        return run(line, new StringWriter());
    }

    private String run(String line, StringWriter printed) {
        PrintWriter printer = new PrintWriter(printed, true);
        Terminal terminal = new Terminal(printer, printer, false, Map.of("TIDEMARK_SERVERS", servers));
        int exitCode = TidemarkMain.run(terminal, line.split(" ", -1));
        assertThat(exitCode)
                .as("exit code of %s, which printed: %s", line, printed)
                .isZero();
        return printed.toString();
    }
}
