package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.disk.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * F16: one file of a stopped or killed follower's log, vote or snapshot is corrupt. Either the node reports that, does not
 * start and is replaced, without errors for the other nodes' clients; or the corruption is harmless or repaired from the
 * leader, and the node is made leader. No commit is ever lost. The first rounds are those of {@link FatalCorruption}.
 */
final class StorageCorruption implements Fault {

    /** The exit codes of scripts/server for corrupt and for missing data. */
    private static final List<Integer> REJECTION_CODES = List.of(4, 5);

    private static final List<FileDamage> CORRUPTIONS = List.of(
            FileDamage.BIT_FLIPPED,
            FileDamage.BIT_FLIPPED,
            FileDamage.TAIL_LOST,
            FileDamage.TRUNCATED,
            FileDamage.BLOCK_ZEROED,
            FileDamage.GARBAGE,
            FileDamage.MISSING);

    private final FatalCorruption fatal = new FatalCorruption();

    /** What a node keeps for Raft, by the names of its files. */
    private enum Part {
        LOG_NEWEST_ENTRIES("\\d+\\.log"),
        LOG_OLDER_ENTRIES("\\d+\\.sst"),
        LOG_MANIFEST("MANIFEST-\\d+"),
        LOG_CURRENT("CURRENT"),
        META("raft-meta"),
        LOG_END("log-end"),
        SNAPSHOT("consumerOffset\\.json"),
        SNAPSHOT_META("__raft_snapshot_meta");

        private final String name;

        Part(String name) {
            this.name = name;
        }
    }

    @Override
    public String id() {
        return "F16";
    }

    @Override
    public String title() {
        return "follower's log, vote or snapshot corrupted at rest";
    }

    @Override
    public void prepare(Stage stage) {
        stage.cluster().set("flushConsumerOffsetInterval", "500");
    }

    @Override
    public int quickRounds() {
        return FatalCorruption.ROUNDS + 1;
    }

    @Override
    public Optional<Duration> quickElectionTimeout() {
        return Optional.of(Duration.ofSeconds(2));
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitLeader();
        ClusterNode node = round.anyOf(round.cluster().others(leader));
        if (fatal.hasNext()) {
            fatal.strikeNext(round, node);
        } else {
            strikeAnyFile(round, node);
        }
    }

    private static void strikeAnyFile(Round round, ClusterNode node) throws Exception {
        await(node + " has a snapshot").atMost(ClusterNode.PATIENCE).until(() -> Files.exists(node.consumerOffsets()));
        boolean inOrder = round.random().nextBoolean();
        LastWords.begin(round).end(); // the end of its log then has commits that are never overwritten
        ElectionWatch elections = ElectionWatch.begin(round);
        round.faultBegins();
        if (inOrder) {
            int code = node.stop();
            round.require(code == 0, node + " stopped with code " + code);
        } else {
            node.kill();
        }
        Path file = anyFile(round, node);
        String corruption = corrupt(round, file);
        node.start();
        boolean rejected = isRejected(node);
        if (rejected) {
            requireNamed(round, node, file, corruption);
            elections.requireNoErrors(0, node);
            new UnstartableVoter(round, node).bringBack();
        } else {
            round.cluster().makeLeader(node); // clients then notice any commit that it has lost
        }
        round.prove("%s %s, %s: %s, then %s"
                .formatted(
                        node,
                        inOrder ? "stopped" : "killed",
                        node.data().relativize(file),
                        corruption,
                        rejected ? "did not start and was replaced" : "restarted and was made leader"));
    }

    /** Returns a random file of a part, with all parts equally likely. */
    private static Path anyFile(Round round, ClusterNode node) throws IOException {
        Map<Part, List<Path>> parts = new EnumMap<>(Part.class);
        try (Stream<Path> files = Files.walk(node.data().resolve("raft"))) {
            List<Path> filled = files.filter(Files::isRegularFile)
                    .filter(file -> file.toFile().length() > 0)
                    .sorted()
                    .toList();
            for (Part part : Part.values()) {
                List<Path> present = filled.stream()
                        .filter(file -> file.getFileName().toString().matches(part.name))
                        .toList();
                if (!present.isEmpty()) {
                    parts.put(part, present);
                }
            }
        }
        List<List<Path>> present = List.copyOf(parts.values());
        List<Path> files = present.get(round.random().nextInt(present.size()));
        return files.get(round.random().nextInt(files.size()));
    }

    private static String corrupt(Round round, Path file) throws IOException {
        byte[] before = Files.readAllBytes(file);
        FileDamage corruption = CORRUPTIONS.get(round.random().nextInt(CORRUPTIONS.size()));
        corruption.corrupt(file, round.random());
        if (Files.exists(file) && Arrays.equals(before, Files.readAllBytes(file))) {
            corruption = FileDamage.BIT_FLIPPED; // zeros were there already
            corruption.corrupt(file, round.random());
        }
        return corruption.name();
    }

    private static boolean isRejected(ClusterNode node) {
        await(node + " exits or is ready")
                .atMost(ClusterNode.PATIENCE)
                .until(() -> !node.isRunning()
                        || node.status()
                                .filter(status -> !status.leader().isEmpty())
                                .isPresent());
        return !node.isRunning();
    }

    private static void requireNamed(Round round, ClusterNode node, Path file, String corruption) throws IOException {
        int code = node.awaitExit();
        round.require(
                REJECTION_CODES.contains(code), "%s exited with code %d after %s".formatted(node, code, corruption));
        String said = node.output();
        round.require(
                said.contains(file.toString()) || said.contains(String.valueOf(file.getParent())),
                node + " did not name " + file + " after " + corruption);
        round.require(said.contains("member replace"), node + " did not give a remedy for " + file);
    }
}
