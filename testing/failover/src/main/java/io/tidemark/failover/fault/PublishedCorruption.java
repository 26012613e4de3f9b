package io.tidemark.failover.fault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.table.snapshot.OffsetSnapshotLoader;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.ForgedOffsets;
import io.tidemark.testkit.disk.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * F14: a node's consumerOffset.json, its backup or both are corrupt, or belong to another node, or are from the future;
 * temporary files of a replacement may lie beside them. The node never reads these copies, so its state is unaffected, and it
 * replaces them with intact files.
 */
final class PublishedCorruption implements Fault {

    /** Root can read a file without permissions, so that would be no corruption. */
    private static final List<FileDamage> CORRUPTIONS = Arrays.stream(FileDamage.values())
            .filter(corruption -> corruption != FileDamage.FORBIDDEN || !Requirement.isRoot())
            .toList();

    /** Intact files that are not the node's newest. */
    private static final List<String> FOREIGN_FILES = List.of("another node's", "another cluster's", "of the future");

    private static final List<String> LEFT_BEHIND = List.of(".tmp", ".bak.tmp", ".source.tmp");

    /** The text {@code "crc32c":"xxxxxxxx"}} and a line feed; see docs/reference/snapshot-format.md. */
    private static final int TRAILER_BYTES = 21;

    /** The first rounds kill all nodes and apply one of these to both files. */
    private static final List<FileDamage> AFTER_ALL_KILLED =
            List.of(FileDamage.MISSING, FileDamage.TRUNCATED, FileDamage.ONE_DIGIT_CHANGED);

    private final Deque<FileDamage> afterAllKilled = new ArrayDeque<>(AFTER_ALL_KILLED);

    private final OffsetSnapshotLoader loader = new OffsetSnapshotLoader();

    @Override
    public String id() {
        return "F14";
    }

    @Override
    public String title() {
        return "consumerOffset.json corrupt, missing or foreign at startup";
    }

    @Override
    public void prepare(Stage stage) {
        stage.cluster().set("flushConsumerOffsetInterval", "500");
    }

    @Override
    public int quickRounds() {
        return AFTER_ALL_KILLED.size() + 1;
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode node = round.anyOf(round.cluster().nodes());
        ClusterNode other = round.anyOf(round.cluster().others(node));
        await("files of " + node + " and " + other)
                .atMost(ClusterNode.PATIENCE)
                .until(() -> Stream.of(node, other)
                        .allMatch(present -> Files.exists(present.consumerOffsets())
                                && Files.exists(present.consumerOffsetsBackup())));
        round.faultBegins();
        if (afterAllKilled.isEmpty()) {
            node.kill();
            corruptAtRandom(round, node, other);
        } else {
            corruptBoth(round, node, afterAllKilled.remove());
        }
        round.cluster().start();
        await(node + " has replaced them with complete files")
                .atMost(ClusterNode.PATIENCE)
                .until(() -> isWhole(node.consumerOffsets()) && isWhole(node.consumerOffsetsBackup()));
    }

    private static void corruptBoth(Round round, ClusterNode node, FileDamage corruption) throws IOException {
        LastWords.killAll(round);
        for (Path file : List.of(node.consumerOffsets(), node.consumerOffsetsBackup())) {
            corruption.corrupt(file, round.random());
        }
        round.prove("all nodes were killed; both published files of %s: %s".formatted(node, corruption));
    }

    private void corruptAtRandom(Round round, ClusterNode node, ClusterNode other) throws IOException {
        int which = 1 + round.random().nextInt(3);
        if ((which & 1) != 0) {
            corrupt(round, node, node.consumerOffsets(), other);
        }
        if ((which & 2) != 0) {
            corrupt(round, node, node.consumerOffsetsBackup(), other);
        }
        leaveBehind(round, node);
    }

    private void corrupt(Round round, ClusterNode node, Path file, ClusterNode other) throws IOException {
        byte[] before = Files.readAllBytes(file);
        int kind = round.random().nextInt(CORRUPTIONS.size() + FOREIGN_FILES.size());
        String what;
        if (kind < CORRUPTIONS.size()) {
            CORRUPTIONS.get(kind).corrupt(file, round.random());
            what = CORRUPTIONS.get(kind).name();
        } else {
            what = FOREIGN_FILES.get(kind - CORRUPTIONS.size());
            if (what.equals(FOREIGN_FILES.get(0))) {
                Files.copy(other.consumerOffsets(), file, StandardCopyOption.REPLACE_EXISTING);
            } else if (what.equals(FOREIGN_FILES.get(1))) {
                // A node that adopted it would differ from the others.
                ForgedOffsets.forge(file, ForgedOffsets.index(file) + 1);
                Files.writeString(file, ofAnotherCluster(Files.readString(file, UTF_8)), UTF_8);
            } else {
                Files.writeString(file, ofTheFuture(Files.readString(file, UTF_8)), UTF_8);
            }
            round.require(isWhole(file), what + " is unexpectedly incomplete");
        }
        boolean differs = !Files.exists(file)
                || Files.getPosixFilePermissions(file).isEmpty()
                || !Arrays.equals(before, Files.readAllBytes(file));
        round.require(differs, file + " is unchanged after " + what);
        round.prove("%s's %s: %s".formatted(node, node.data().relativize(file), what));
    }

    /** Returns the same table with a log index that no node has reached, and a correct checksum. */
    static String ofTheFuture(String table) {
        return withChecksum(table.replaceFirst("\"index\":(\\d+)", "\"index\":9$1"));
    }

    /** Returns the same table with the id of a cluster that does not exist, and a correct checksum. */
    static String ofAnotherCluster(String table) {
        return withChecksum(table.replaceFirst("\"clusterId\":\"", "$0other-"));
    }

    private static String withChecksum(String table) {
        String body = table.substring(0, table.length() - TRAILER_BYTES);
        CRC32C checksum = new CRC32C();
        checksum.update(body.getBytes(UTF_8));
        return "%s\"crc32c\":\"%08x\"}%n".formatted(body, checksum.getValue());
    }

    private static void leaveBehind(Round round, ClusterNode node) throws IOException {
        List<String> left = new ArrayList<>();
        for (String suffix : LEFT_BEHIND) {
            if (round.random().nextBoolean()) {
                byte[] garbage = new byte[1 + round.random().nextInt(4096)];
                round.random().nextBytes(garbage);
                Files.write(
                        node.consumerOffsets()
                                .resolveSibling(node.consumerOffsets().getFileName() + suffix),
                        garbage);
                left.add(suffix);
            }
        }
        if (!left.isEmpty()) {
            round.prove("left behind in %s: %s".formatted(node, left));
        }
    }

    private boolean isWhole(Path file) {
        try {
            return loader.load(file).summary().index() >= 0;
        } catch (IOException e) {
            return false;
        }
    }
}
