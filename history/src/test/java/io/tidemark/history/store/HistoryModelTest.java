package io.tidemark.history.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.history.AsOf;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.KnownOffset;
import io.tidemark.history.OffsetHistory;
import io.tidemark.history.RecordedEvent;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.OffsetView;
import io.tidemark.table.RowSelection;
import io.tidemark.table.command.Authored;
import io.tidemark.table.command.CloneGroup;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommitOffsets;
import io.tidemark.table.command.DeleteOffsets;
import io.tidemark.table.command.ResetOffsets;
import io.tidemark.table.command.RestoreOffsets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the history of three nodes with a model over about two simulated weeks, so that samples are thinned and
 * expire. Nodes restart, lose their history and install snapshots.
 */
@Tag("slow")
class HistoryModelTest extends HistoryFixture {

    private static final int ENTRIES = 1_500;
    private static final List<String> GROUPS = List.of("a", "a-b", "b");

    private final long seed = Long.getLong("tidemark.test.seed", System.nanoTime());
    private final Random random = new Random(seed);

    /** The offsets after each entry; element 0 is the empty table. */
    private final List<Map<PositionKey, Long>> states = new ArrayList<>(List.of(Map.of()));

    private final List<SimulatedNode> cluster = new ArrayList<>();
    private long nowMillis = START;
    private int exactValues;

    @Test
    void asOfValuesAreRealUndoIsExactAndNodesAgree() throws IOException {
        System.out.println("HistoryModelTest: -Dtidemark.test.seed=" + seed);
        for (int i = 0; i < 3; i++) {
            cluster.add(node().start(List.of()));
        }
        while (log.size() < ENTRIES) {
            SimulatedNode faulty = pick(cluster);
            List<SimulatedNode> healthy =
                    cluster.stream().filter(node -> node != faulty).toList();
            faulty.reachable = List.of();
            int snapshot = log.size();
            run(random.nextInt(60), cluster, healthy.get(0));
            run(random.nextInt(60), healthy, healthy.get(0));
            injectFault(faulty, snapshot);
            run(random.nextInt(30), cluster, healthy.get(0));
            checkAsOf(faulty);
            checkAllGroups(faulty);
            faulty.reachable = healthy;
            SimulatedNode.awaitThat(() -> coverage(faulty).equals(coverage(healthy.get(0))));
            checkAgreement();
        }
        assertThat(exactValues).isGreaterThan(500);
        assertThat(coverage(cluster.get(0)).knownSinceMillis()).isGreaterThan(START + DAY);
        assertThat(cluster).allSatisfy(node -> assertThat(node.troubles.lines()).isEmpty());
    }

    /** Returns an empty page, which tells how much history the node has. */
    private static HistoryPage<RecordedEvent> coverage(SimulatedNode node) {
        return node.events(HistoryRange.of("none"));
    }

    private void injectFault(SimulatedNode node, int snapshot) throws IOException {
        switch (random.nextInt(3)) {
            case 0 -> node.install(log);
            case 1 -> {
                node.close();
                node.start(log.subList(0, snapshot)).catchUp(log);
            }
            default -> {
                node.close();
                HistoryDatabase.destroy(node.root.resolve("history"));
                node.start(log.subList(0, snapshot)).catchUp(log);
            }
        }
    }

    private void run(int entries, List<SimulatedNode> running, SimulatedNode reader) {
        for (int i = 0; i < entries; i++) {
            int step = random.nextInt(100);
            nowMillis += step < 30
                    ? 0
                    : random.nextLong(step < 70 ? 900 : step < 88 ? 2 * MINUTE : step < 97 ? HOUR : 12 * HOUR);
            Map<PositionKey, Long> before = states.get(log.size());
            if (random.nextInt(8) > 0) {
                commitRandomly(before);
            } else {
                changeRandomly(before);
                running.forEach(node -> node.catchUp(log));
                if (random.nextBoolean()) {
                    undo(reader, before);
                }
            }
            running.forEach(node -> node.catchUp(log));
        }
    }

    private void commitRandomly(Map<PositionKey, Long> before) {
        Map<PositionKey, Long> after = new HashMap<>(before);
        CommitOffsets.Builder commit = new CommitOffsets.Builder();
        for (int i = random.nextInt(4); i >= 0; i--) {
            PositionKey key = randomKey();
            long offset = Math.max(0, before.getOrDefault(key, 1_000L) + random.nextInt(100) - 5);
            commit.put(key, offset);
            after.put(key, offset);
        }
        append(commit.build(nowMillis), after);
    }

    private void changeRandomly(Map<PositionKey, Long> before) {
        Map<PositionKey, Long> after = new HashMap<>(before);
        String group = pick(GROUPS);
        Command command;
        switch (random.nextInt(4)) {
            case 0 -> {
                command = new DeleteOffsets(nowMillis, new RowSelection("t", group, RowSelection.ANY_BROKER));
                after.keySet().removeIf(key -> RowKey.isOfGroup(key.row(), group) && RowKey.isOfTopic(key.row(), "t"));
            }
            case 1 -> {
                String target = GROUPS.get((GROUPS.indexOf(group) + 1) % GROUPS.size());
                command = new CloneGroup(nowMillis, new RowSelection("", group, RowSelection.ANY_BROKER), target);
                Map<PositionKey, Long> copies = new HashMap<>();
                ofGroup(before, group)
                        .forEach((key, offset) -> copies.put(
                                PositionKey.of(
                                        RowKey.broker(key.row()), RowKey.topic(key.row()), target, key.queueId()),
                                offset));
                after.keySet()
                        .removeIf(key -> copies.keySet().stream()
                                .anyMatch(copy -> copy.row().equals(key.row())));
                after.putAll(copies);
            }
            default -> {
                CommitOffsets.Builder reset = new CommitOffsets.Builder();
                for (int i = random.nextInt(6); i >= 0; i--) {
                    PositionKey key = randomKey();
                    long offset = random.nextInt(3_000);
                    reset.put(key, offset);
                    after.put(key, offset);
                }
                command = new ResetOffsets(reset.build(nowMillis));
            }
        }
        append(new Authored(author(ChangeKind.RESET, 1 + random.nextLong(1L << 62)), command), after);
    }

    /** Restores the old values that the history has for the last entry. */
    private void undo(SimulatedNode reader, Map<PositionKey, Long> before) {
        long revision = log.size();
        HistoryPage<RecordedEvent> operation =
                reader.all((history, cursor, listener) -> history.operation(revision, cursor, 3, listener));
        Map<PositionKey, Long> old = new HashMap<>();
        operation.items().forEach(event -> event.changes().forEach(change -> old.put(change.key(), change.before())));
        Map<PositionKey, Long> after = new HashMap<>(states.get(log.size()));
        after.putAll(old);
        after.values().removeIf(offset -> offset == OffsetView.NONE);
        assertThat(operation.complete()).isTrue();
        assertThat(after).isEqualTo(before);
        if (!old.isEmpty()) {
            append(new Authored(author(ChangeKind.UNDO, 0), RestoreOffsets.of(nowMillis, old)), after);
        }
    }

    private void append(Command command, Map<PositionKey, Long> after) {
        append(command);
        states.add(after);
    }

    /** Checks that the reads of all groups are the union of the groups' own reads. */
    private void checkAllGroups(SimulatedNode node) {
        int max = 1 + random.nextInt(12);
        List<RecordedEvent> events =
                node.events(HistoryRange.of(OffsetHistory.ALL_GROUPS)).items();
        for (String group : GROUPS) {
            assertThat(changesOf(events, group))
                    .as("seed %d", seed)
                    .isEqualTo(changesOf(node.events(HistoryRange.of(group)).items(), group));
        }
        for (int i = 0; i < 5 && !log.isEmpty(); i++) {
            AsOf point = randomPoint();
            HistoryPage<KnownOffset> all = node.all((history, cursor, listener) ->
                    history.asOf(OffsetHistory.ALL_GROUPS, "", point, cursor, max, listener));
            assertThat(all.items())
                    .as("as of %s, seed %d", point, seed)
                    .isEqualTo(GROUPS.stream()
                            .flatMap(group -> node.asOf(group, point).items().stream())
                            .toList());
        }
    }

    /** Lists single changes, because pages split events at different places. */
    private static List<String> changesOf(List<RecordedEvent> events, String group) {
        return events.stream()
                .filter(event -> event.group().equals(group))
                .flatMap(event -> event.changes().stream().map(change -> event.revision() + " " + change))
                .toList();
    }

    private void checkAgreement() {
        checkAllGroups(cluster.get(0));
        for (String group : GROUPS) {
            HistoryRange range = HistoryRange.of(group);
            for (SimulatedNode node : cluster.subList(1, cluster.size())) {
                assertThat(node.events(range)).isEqualTo(cluster.get(0).events(range));
                assertThat(node.samples(range)).isEqualTo(cluster.get(0).samples(range));
            }
        }
        for (int i = 0; i < 30 && !log.isEmpty(); i++) {
            String group = pick(GROUPS);
            AsOf point = randomPoint();
            HistoryPage<KnownOffset> expected = checkAsOf(cluster.get(0), group, point);
            assertThat(cluster)
                    .allSatisfy(node -> assertThat(node.asOf(group, point)).isEqualTo(expected));
            assertThat(expected.complete() || timeMillis(index(point)) <= expected.knownSinceMillis())
                    .as("complete at %s", point)
                    .isTrue();
        }
    }

    private void checkAsOf(SimulatedNode node) {
        for (int i = 0; i < 30 && !log.isEmpty(); i++) {
            HistoryPage<KnownOffset> unused = checkAsOf(node, pick(GROUPS), randomPoint());
        }
    }

    private HistoryPage<KnownOffset> checkAsOf(SimulatedNode node, String group, AsOf point) {
        int max = 1 + random.nextInt(12);
        HistoryPage<KnownOffset> page =
                node.all((history, cursor, listener) -> history.asOf(group, "", point, cursor, max, listener));
        int index = index(point);
        Map<PositionKey, Long> real = ofGroup(states.get(index), group);
        Map<PositionKey, Long> found =
                page.items().stream().collect(Collectors.toMap(KnownOffset::key, KnownOffset::offset));
        for (KnownOffset known : page.items()) {
            String what = known + " as of " + point + ", seed " + seed;
            assertThat(real.getOrDefault(known.key(), OffsetView.NONE)).as(what).isGreaterThanOrEqualTo(known.offset());
            assertThat(states.subList(0, index + 1))
                    .as(what)
                    .anyMatch(state -> Objects.equals(state.get(known.key()), known.offset()));
            assertThat(states.get((int) known.revision())).as(what).containsEntry(known.key(), known.offset());
            assertThat(known.timeMillis())
                    .as(what)
                    .isLessThanOrEqualTo(
                            point.isRevision() ? timeMillis(Math.min(index + 1, log.size())) : point.value());
        }
        if (page.complete() && index > 0) {
            // Samples are at most an hour apart, so a position that has not moved in this hour must be exact.
            int hourStart = index(AsOf.time(timeMillis(index) / HOUR * HOUR - 1));
            real.forEach((key, offset) -> {
                if (states.subList(hourStart, index + 1).stream().allMatch(state -> offset.equals(state.get(key)))) {
                    assertThat(found).as("as of %s, seed %d", point, seed).containsEntry(key, offset);
                    exactValues++;
                }
            });
        }
        return page;
    }

    /** Returns a point near an entry, more often a recent one. */
    private AsOf randomPoint() {
        int index = log.size() - random.nextInt(random.nextBoolean() ? log.size() : Math.min(150, log.size()));
        return switch (random.nextInt(4)) {
            case 0 -> AsOf.revision(index);
            case 1 -> AsOf.time(timeMillis(index) - random.nextInt(2));
            default -> AsOf.time(timeMillis(index) + random.nextInt(3_000));
        };
    }

    /** Returns the last entry that a point includes. */
    private int index(AsOf point) {
        return (int) IntStream.rangeClosed(1, log.size())
                .filter(index -> point.includes(index, timeMillis(index)))
                .count();
    }

    private long timeMillis(int index) {
        return index == 0 ? 0 : log.get(index - 1).timeMillis();
    }

    private static Map<PositionKey, Long> ofGroup(Map<PositionKey, Long> state, String group) {
        Map<PositionKey, Long> selected = new HashMap<>(state);
        selected.keySet().removeIf(key -> !RowKey.isOfGroup(key.row(), group));
        return selected;
    }

    /** Returns a position; those with higher queue ids move rarely. */
    private PositionKey randomKey() {
        return PositionKey.of(
                pick(List.of("", "b1")),
                pick(List.of("t", "t2")),
                pick(GROUPS),
                Integer.numberOfTrailingZeros(random.nextInt() | 16));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
