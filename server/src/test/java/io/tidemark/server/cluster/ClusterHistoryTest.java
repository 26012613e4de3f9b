package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.GroupClone;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.OffsetChange;
import io.tidemark.client.OffsetSample;
import io.tidemark.client.OffsetSelection;
import io.tidemark.client.Operation;
import io.tidemark.client.ReadOptions;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.TestSeed;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the history of node processes with a model, across leader kills, a snapshot install and a corrupt history
 * store. The model is the table as it was read after each write.
 */
@Tag("slow")
class ClusterHistoryTest {

    private static final List<String> GROUPS = List.of("a", "b");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    private final long seed = TestSeed.next(ClusterHistoryTest.class);
    private final Random random = new Random(seed);

    /** The table after each write. */
    private final List<State> states = new ArrayList<>(List.of(new State(0, Instant.EPOCH, Map.of())));

    /** The operator's changes that changed a position. */
    private final Set<Long> changes = new HashSet<>();

    /** @param time a time after this write and before the next one */
    private record State(long revision, Instant time, Map<PositionKey, Long> offsets) {}

    @Test
    void historySurvivesFaultsAndIsTheSameOnEveryNode() throws Exception {
        LocalCluster cluster = clusters.formed(directory);
        try (TidemarkClient client = cluster.client()) {
            write(client);
            ClusterNode killed = cluster.killLeader();
            cluster.awaitLeader();
            write(client);
            cluster.start();
            check(cluster);

            ClusterNode behind = cluster.killLeader();
            for (int snapshot = 0; snapshot < 3; snapshot++) {
                cluster.awaitLeader();
                write(client);
                cluster.runningNodes().forEach(node -> node.awaitSnapshotBeyond(last().revision() - 1));
            }
            cluster.start();
            check(cluster);
            assertThat(behind.output()).contains("copied the missing history");

            killed.kill();
            Files.writeString(killed.data().resolve("history/CURRENT"), "garbage");
            cluster.start();
            write(client);
            check(cluster);
            assertThat(killed.awaitStatus().trouble())
                    .anyMatch(line -> line.contains("history") && line.contains("corrupt"));

            cluster.killAll();
            cluster.start();
            write(client);
            check(cluster);
        }
    }

    private State last() {
        return states.get(states.size() - 1);
    }

    private void write(TidemarkClient client) throws TidemarkException {
        for (int i = 0; i < 30; i++) {
            if (random.nextInt(4) > 0) {
                PositionKey key = randomKey();
                long offset = Math.max(0, last().offsets().getOrDefault(key, 500L) + random.nextInt(100) - 10);
                observe(client, client.commit(new Position(key, offset)));
            } else {
                Map<PositionKey, Long> before = last().offsets();
                long revision = change(client.operation("seed " + seed));
                observe(client, revision);
                if (!last().offsets().equals(before)) {
                    changes.add(revision);
                    if (random.nextBoolean()) {
                        undo(client, revision);
                        assertThat(last().offsets()).isEqualTo(before);
                    }
                }
                // Releases the held positions, so that they can be committed again.
                List<PositionKey> keys = List.copyOf(last().offsets().keySet());
                if (!keys.isEmpty()) {
                    var unused =
                            client.fetchAll(keys, ReadOptions.linearizable().takingOver());
                }
            }
        }
    }

    private long change(Operation operation) throws TidemarkException {
        int group = random.nextInt(GROUPS.size());
        List<Position> position = List.of(new Position(randomKey(), random.nextInt(1_000)));
        return switch (random.nextInt(4)) {
            case 0 -> operation.set(position);
            case 1 -> operation.reset(position).revision();
            case 2 ->
                operation
                        .delete(OffsetSelection.ofGroupAndTopic(GROUPS.get(group), "t0"))
                        .revision();
            default ->
                operation
                        .cloneGroup(GroupClone.of(GROUPS.get(group), GROUPS.get(1 - group)))
                        .revision();
        };
    }

    private void undo(TidemarkClient client, long revision) throws TidemarkException {
        HistoryResult<HistoryEvent> operation = client.history().operation(revision);
        List<Position> positions = new ArrayList<>();
        List<PositionKey> removals = new ArrayList<>();
        assertThat(operation.items()).hasSize(1);
        for (OffsetChange change : operation.items().get(0).changes()) {
            change.before()
                    .ifPresentOrElse(
                            offset -> positions.add(new Position(change.key(), offset)),
                            () -> removals.add(change.key()));
        }
        observe(
                client,
                client.operation("").restore(revision, positions, removals).revision());
    }

    private void observe(TidemarkClient client, long revision) throws TidemarkException {
        Map<PositionKey, Long> offsets = new HashMap<>();
        client.forEachPosition(position -> offsets.put(position.key(), position.offset()));
        long nowMillis = System.currentTimeMillis();
        states.add(new State(revision, Instant.ofEpochMilli(nowMillis), offsets));
        // The nodes share this clock, so the next write gets a later time.
        while (System.currentTimeMillis() == nowMillis) {
            Thread.onSpinWait();
        }
    }

    private void check(LocalCluster cluster) throws TidemarkException {
        Set<List<Object>> histories = new HashSet<>();
        for (ClusterNode node : cluster.nodes()) {
            try (TidemarkClient client = TidemarkClient.builder()
                    .servers(node.address())
                    .deadline(ClusterNode.PATIENCE)
                    .build()) {
                histories.add(history(client));
            }
        }
        assertThat(histories).as("the nodes' histories").hasSize(1);
    }

    /** Checks one node's history against the model, and returns it. */
    private List<Object> history(TidemarkClient client) throws TidemarkException {
        List<Object> history = new ArrayList<>();
        Set<Long> revisions = new HashSet<>();
        for (String group : GROUPS) {
            HistoryQuery query = HistoryQuery.ofGroup(group).since(Instant.ofEpochMilli(1));
            List<HistoryEvent> events = await("the history is complete")
                    .atMost(ClusterNode.PATIENCE)
                    .until(() -> client.history().events(query), HistoryResult::complete)
                    .items();
            events.forEach(event -> revisions.add(event.revision()));
            history.add(events);
            for (int i = 1; i < states.size(); i += 3) {
                history.add(
                        requireReal(client.history().asOf(group, states.get(i).time()), i));
                history.add(requireReal(
                        client.history().asOfRevision(group, states.get(i).revision()), i));
            }
        }
        assertThat(revisions).containsAll(changes);
        return history;
    }

    private List<OffsetSample> requireReal(HistoryResult<OffsetSample> asOf, int state) {
        assertThat(asOf.complete()).isTrue();
        for (OffsetSample sample : asOf.items()) {
            Long offset = sample.offset().orElseThrow();
            assertThat(states.get(state).offsets().getOrDefault(sample.key(), -1L))
                    .as("%s", sample)
                    .isGreaterThanOrEqualTo(offset);
            assertThat(states.subList(0, state + 1))
                    .as("%s", sample)
                    .anyMatch(earlier -> offset.equals(earlier.offsets().get(sample.key())));
        }
        return asOf.items();
    }

    private PositionKey randomKey() {
        return PositionKey.of(
                "", "t" + random.nextInt(2), GROUPS.get(random.nextInt(GROUPS.size())), random.nextInt(3));
    }
}
