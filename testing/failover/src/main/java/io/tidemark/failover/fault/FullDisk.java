package io.tidemark.failover.fault;

import static io.tidemark.testkit.cluster.ClusterNode.REPLICATION_FAULT;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.InvalidRequestException;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.table.snapshot.OffsetSnapshotLoader;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.disk.SmallDisks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * F12: the log disk, the data disk or both are full, in a follower, the leader or all nodes. A leader with a full log disk
 * hands over, unless all log disks are full; then commits are rejected. Without a reserve, a node may exit. The published
 * table stays intact. Once there is space, the cluster recovers without manual deletions. The first two rounds are {@link
 * LogReserve}.
 */
final class FullDisk implements Fault {

    private static final int LOG_MEGABYTES = 96;
    private static final int DATA_MEGABYTES = 24;

    /** Half of logFreeBytesMin, below which nothing is proposed. */
    static final long LOG_BYTES_LEFT = 8 << 20;

    /** RocksDB preallocates space for its next writes. This many entries of a megabyte use it up. */
    private static final int LARGE_COMMITS = 24;

    private final OffsetSnapshotLoader loader = new OffsetSnapshotLoader();

    private int rounds;

    @Override
    public String id() {
        return "F12";
    }

    @Override
    public String title() {
        return "log disk or snapshot disk full";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.MOUNT);
    }

    @Override
    public void prepare(Stage stage) throws IOException {
        SmallDisks disks = stage.closeAtEnd(new SmallDisks());
        for (ClusterNode node : stage.cluster().nodes()) {
            disks.mount(node.data(), DATA_MEGABYTES);
            Path log = disks.mount(logDisk(node), LOG_MEGABYTES);
            node.set("logPath", log.resolve("raft").toString());
        }
        stage.cluster().set("flushConsumerOffsetInterval", "500");
    }

    @Override
    public int quickRounds() {
        return 3;
    }

    @Override
    public void strike(Round round) throws Exception {
        switch (rounds++) {
            case 0 -> LogReserve.strikeAll(round);
            case 1 -> LogReserve.strikeLeader(round);
            default -> strikeAtRandom(round);
        }
    }

    private void strikeAtRandom(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitLeader();
        List<ClusterNode> full = switch (round.random().nextInt(3)) {
            case 0 -> List.of(leader);
            case 1 -> List.of(round.anyOf(round.cluster().others(leader)));
            default -> round.cluster().nodes();
        };
        int which = round.random().nextInt(3);
        boolean log = which != 0;
        boolean data = which != 1;
        // A reserve keeps a log writable for a while. It is needed if all nodes are full, or to reach
        // the full data disk.
        boolean reserve = full.size() > 1 || (data && round.random().nextBoolean());
        for (ClusterNode node : full) {
            awaitPublished(node);
        }
        round.faultBegins();
        try {
            round.prove("%s full, leader was %s".formatted(full, leader));
            for (ClusterNode node : full) {
                fill(round, node, log, reserve ? LOG_BYTES_LEFT : 0, data);
            }
            if (log && full.size() > 1) {
                LogReserve.awaitRejections(round);
            } else if (log && full.contains(leader)) {
                LogReserve.requireHandOver(round, leader);
            } else {
                round.load().awaitAcknowledged(1);
            }
            if (log && !reserve) {
                commitMuch(round, full.get(0));
            }
            if (data) {
                full.forEach(node -> awaitTrouble(round, node));
            }
            round.goOn(round.hold());
            for (ClusterNode node : full) {
                requireWhole(round, node);
            }
        } finally {
            for (ClusterNode node : full) {
                SmallDisks.empty(logDisk(node));
                SmallDisks.empty(node.data());
            }
        }
        for (ClusterNode node : full) {
            startAgain(round, node);
        }
        full.forEach(FullDisk::awaitNoTrouble);
    }

    private static void fill(Round round, ClusterNode node, boolean log, long logBytesLeft, boolean data)
            throws IOException {
        if (log) {
            fill(round, node + "'s log", logDisk(node), logBytesLeft);
        }
        if (data) {
            fill(round, node + "'s data", node.data(), 0);
        }
    }

    static void fill(Round round, String name, Path disk, long bytesLeft) throws IOException {
        SmallDisks.fill(disk, bytesLeft);
        round.prove("%,d bytes are left on the disk of %s".formatted(SmallDisks.freeBytes(disk), name));
    }

    /** Commits more than the full log can take, and less than the other nodes' logs can. */
    private static void commitMuch(Round round, ClusterNode full) {
        List<Position> positions = IntStream.range(0, 60_000)
                .mapToObj(queueId -> new Position(PositionKey.of("", "many", "positions", queueId), Long.MAX_VALUE))
                .toList();
        for (int i = 0; i < LARGE_COMMITS && full.isRunning(); i++) {
            try (TidemarkConnection connection =
                    round.cluster().others(full).get(0).connect()) {
                long unused = connection.commit(positions);
            } catch (TidemarkException e) {
                round.require(!(e instanceof InvalidRequestException), "a large commit was rejected as invalid: " + e);
            }
        }
        round.tell(full + (full.isRunning() ? " ran on" : " ended") + " under large commits");
    }

    private static void awaitTrouble(Round round, ClusterNode node) {
        List<String> told = new ArrayList<>();
        await(node + " reports that it cannot save")
                .atMost(ClusterNode.PATIENCE)
                .until(() -> {
                    told.clear();
                    node.status().stream()
                            .flatMap(status -> status.trouble().stream())
                            .filter(line -> line.contains("snapshot"))
                            .forEach(told::add);
                    return !told.isEmpty() || !node.isRunning();
                });
        round.prove(node + (node.isRunning() ? " has trouble: " + told.get(0) : " has ended"));
    }

    static void awaitNoTrouble(ClusterNode node) {
        await(node + " has no trouble any more")
                .atMost(ClusterNode.PATIENCE)
                .failFast(node + " has ended", () -> !node.isRunning())
                .until(() -> node.status()
                        .filter(status -> status.trouble().isEmpty())
                        .isPresent());
    }

    /** Restarts a node that exited because its log disk was full. It needs no other repair. */
    private static void startAgain(Round round, ClusterNode node) {
        if (!node.isRunning()) {
            int code = node.awaitExit();
            round.require(
                    code == REPLICATION_FAULT,
                    "%s exited with code %d, expected %d".formatted(node, code, REPLICATION_FAULT));
            round.prove(node + " exited and was restarted");
            node.start();
        }
        round.cluster().awaitFollows(node);
    }

    private void awaitPublished(ClusterNode node) {
        await(node + " has published")
                .atMost(ClusterNode.PATIENCE)
                .until(() -> Files.exists(node.consumerOffsetsBackup()));
    }

    private void requireWhole(Round round, ClusterNode node) {
        for (Path file : List.of(node.consumerOffsets(), node.consumerOffsetsBackup())) {
            try {
                loader.load(file);
            } catch (IOException e) {
                round.require(false, file + " is incomplete while the disk is full: " + e);
            }
        }
    }

    static Path logDisk(ClusterNode node) {
        return node.directory().resolve("log");
    }
}
