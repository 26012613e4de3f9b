package io.tidemark.table.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.ChangeObserver;
import io.tidemark.table.Claimant;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetRow;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import io.tidemark.table.RowSelection;
import io.tidemark.table.StoredBookmark;
import io.tidemark.table.snapshot.OffsetSnapshotLoader;
import io.tidemark.table.snapshot.OffsetSnapshotWriter;
import io.tidemark.table.snapshot.SnapshotOrigin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies random commands to two replicas, one of which keeps reloading its snapshot. The observer's reports, the moved
 * times and the bookmarks must equal what a comparison of the table before and after each entry gives.
 */
class ReportedChangesModelTest {

    private static final long NONE = OffsetView.NONE;

    private final OffsetTable table = OffsetTable.empty(FormatLevel.CLAIMS);
    private final OffsetTable replica = OffsetTable.empty(FormatLevel.CLAIMS);
    private final Map<PositionKey, Long> moved = new HashMap<>();
    private final Map<String, Map<PositionKey, Long>> bookmarks = new HashMap<>();

    @TempDir
    private Path directory;

    private record Change(PositionKey key, long before, long after) {}

    private record Recorder(boolean wantsAll, List<Change> changes) implements ChangeObserver {

        @Override
        public void changed(String row, int queueId, long before, long after) {
            changes.add(new Change(new PositionKey(row, queueId), before, after));
        }
    }

    @ParameterizedTest
    @MethodSource("io.tidemark.table.Seeds#seeds")
    void reportsMovedTimesAndBookmarksFollowTheOffsets(long seed) throws IOException, CommandFormatException {
        SplittableRandom random = new SplittableRandom(seed);
        apply(new ClaimBroker(0, "b", 0, new Claimant(0, "host", 1, false)), false);
        for (int step = 1; step <= 200; step++) {
            if (step == 20) {
                apply(new RaiseFormatLevel(0, FormatLevel.HISTORY), true);
                moved.replaceAll((key, seconds) -> 0L);
            }
            Command command = command(random, step < 20 ? 5 : 8).at(step * 700L + random.nextInt(2_000));
            apply(command, random.nextBoolean());
            assertState(table);
            if (step >= 20) {
                assertState(replica);
            }
            if (step % 30 == 15) {
                Path file = directory.resolve("snapshot.json");
                new OffsetSnapshotWriter().write(replica.freeze(), new SnapshotOrigin("cluster", "n1"), file);
                replica.replaceWith(new OffsetSnapshotLoader().load(file).table());
            }
        }
    }

    private void apply(Command command, boolean wantsAll) throws CommandFormatException {
        Map<PositionKey, Long> before = offsets(table.freeze());
        long index = table.summary().index() + 1;
        Recorder reported = new Recorder(wantsAll, new ArrayList<>());
        Recorder replicated = new Recorder(wantsAll, new ArrayList<>());
        table.apply(index, 1, command.timeMillis(), command::applyTo, reported);
        Command decoded = CommandCodec.decode(CommandCodec.encode(command));
        replica.apply(index, 1, decoded.timeMillis(), decoded::applyTo, replicated);

        Map<PositionKey, Long> after = offsets(table.freeze());
        Set<PositionKey> keys = new HashSet<>(before.keySet());
        keys.addAll(after.keySet());
        Set<PositionKey> listed = listedKeys(command);
        Set<Change> required = new HashSet<>();
        Set<Change> allowed = new HashSet<>();
        for (PositionKey key : keys) {
            Change change = new Change(key, before.getOrDefault(key, NONE), after.getOrDefault(key, NONE));
            boolean differs = change.before() != change.after();
            if (change.after() < change.before() || (wantsAll && (differs || listed.contains(key)))) {
                required.add(change);
            }
            if (wantsAll || required.contains(change)) {
                allowed.add(change);
            }
            if (differs) {
                moved.put(key, table.summary().timeMillis() / 1_000);
            }
        }
        moved.keySet().retainAll(after.keySet());
        assertThat(reported.changes()).as("%s", command).doesNotHaveDuplicates().isEqualTo(replicated.changes());
        assertThat(reported.changes())
                .as("%s", command)
                .filteredOn(required::contains)
                .hasSameSizeAs(required);
        assertThat(reported.changes()).as("%s", command).allMatch(allowed::contains);
        assertThat(replica.summary()).isEqualTo(table.summary());
        assertThat(replica.heapBytes()).isEqualTo(table.heapBytes());

        if (command instanceof RestoreOffsets restore) {
            Map<PositionKey, Long> expected = new HashMap<>(before);
            expected.putAll(restore.offsets());
            expected.values().removeIf(offset -> offset == NONE);
            assertThat(after).isEqualTo(expected);
        } else if (command instanceof CreateBookmark create) {
            before.keySet().removeIf(key -> !create.group().isEmpty() && !RowKey.isOfGroup(key.row(), create.group()));
            bookmarks.putIfAbsent(create.name(), before);
        } else if (command instanceof DeleteBookmark delete) {
            bookmarks.remove(delete.name());
        }
    }

    private void assertState(OffsetTable checked) {
        FrozenOffsets frozen = checked.freeze();
        Map<PositionKey, Long> times = new HashMap<>();
        frozen.forEachRow((row, offsets) -> IntStream.range(0, offsets.size())
                .forEach(i -> times.put(new PositionKey(row, offsets.queueId(i)), offsets.movedSeconds(i))));
        assertThat(times).isEqualTo(moved);

        Map<String, Map<PositionKey, Long>> stored = new HashMap<>();
        for (StoredBookmark bookmark : frozen.bookmarks()) {
            Map<PositionKey, Long> positions = new HashMap<>();
            frozen.forEachBookmarkedRow(bookmark.name(), (row, offsets) -> collect(row, offsets, positions));
            assertThat(bookmark.positions()).isEqualTo(positions.size());
            stored.put(bookmark.name(), positions);
        }
        assertThat(stored).isEqualTo(bookmarks);
    }

    /** Returns the positions that a command is certain to write. */
    private static Set<PositionKey> listedKeys(Command command) {
        Set<PositionKey> keys = new HashSet<>();
        if (command instanceof CommitOffsets commit) {
            commit.forEach((row, queueId, offset) -> keys.add(new PositionKey(row, queueId)));
        } else if (command instanceof RestoreOffsets restore) {
            keys.addAll(restore.offsets().keySet());
        }
        return keys;
    }

    private static Map<PositionKey, Long> offsets(FrozenOffsets frozen) {
        Map<PositionKey, Long> positions = new HashMap<>();
        frozen.forEachRow((row, offsets) -> collect(row, offsets, positions));
        return positions;
    }

    private static void collect(String row, OffsetRow offsets, Map<PositionKey, Long> positions) {
        for (int i = 0; i < offsets.size(); i++) {
            positions.put(new PositionKey(row, offsets.queueId(i)), offsets.offset(i));
        }
    }

    /** Returns a command of one of the first {@code kinds} kinds; the first five need no more than format level 3. */
    private Command command(SplittableRandom random, int kinds) {
        int group = random.nextInt(2);
        RowSelection rows = new RowSelection(random.nextBoolean() ? "" : "t0", "g" + group, RowSelection.ANY_BROKER);
        String name = "n" + random.nextInt(3);
        return switch (random.nextInt(kinds)) {
            case 0, 1 -> commit(random);
            case 2 ->
                random.nextBoolean() ? new ResetOffsets(commit(random)) : new CloneGroup(0, rows, "g" + (1 - group));
            case 3 -> random.nextInt(3) == 0 ? new DeleteOffsets(0, rows) : commit(random);
            case 4 -> brokerWrite(random, "t0@g" + group);
            case 5, 6 -> RestoreOffsets.of(0, positions(random, NONE));
            default ->
                random.nextBoolean()
                        ? new DeleteBookmark(0, name, bookmarkedGroup(name))
                        : new CreateBookmark(0, name, random.nextBoolean() ? "" : "g" + group);
        };
    }

    private String bookmarkedGroup(String name) {
        return table.read(view -> Optional.ofNullable(view.bookmark(name))
                .map(StoredBookmark::group)
                .orElse(""));
    }

    private static CommitOffsets commit(SplittableRandom random) {
        CommitOffsets.Builder commit = new CommitOffsets.Builder();
        positions(random, 0).forEach(commit::put);
        return commit.build(0);
    }

    /** Uses up to 12 queues, so that rows grow and shrink across the size at which they get spare capacity. */
    private static Map<PositionKey, Long> positions(SplittableRandom random, long offsetMin) {
        Map<PositionKey, Long> positions = new TreeMap<>();
        for (int left = random.nextInt(1, 40); left > 0; left--) {
            String row = RowKey.of(random.nextBoolean() ? "" : "b", "t" + random.nextInt(2), "g" + random.nextInt(2));
            positions.put(new PositionKey(row, random.nextInt(12)), random.nextLong(offsetMin, 3));
        }
        return positions;
    }

    private WriteBrokerOffsets brokerWrite(SplittableRandom random, String topicAtGroup) {
        BrokerRows.Builder rows = new BrokerRows.Builder("b").row(topicAtGroup, random.nextBoolean());
        for (int queueId = random.nextInt(4); queueId < 12; queueId += random.nextInt(1, 4)) {
            rows.put(queueId, random.nextInt(3));
        }
        long index = table.summary().index();
        return new WriteBrokerOffsets(0, new BrokerWrite(1, index, index, 0, BrokerWrite.NO_MARK, 0, rows.build()));
    }
}
