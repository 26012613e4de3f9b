package io.tidemark.bench.history;

import io.tidemark.core.command.Authored;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.CommitOffsets;
import io.tidemark.core.command.ResetOffsets;
import io.tidemark.core.offset.Author;
import io.tidemark.core.offset.ChangeKind;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.FrozenOffsets;
import io.tidemark.core.offset.OffsetTable;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.offset.TableSummary;
import io.tidemark.raft.PeerMessages;
import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.apply.AppliedEntries;
import io.tidemark.raft.apply.EntryChanges;
import io.tidemark.raft.history.History;
import io.tidemark.raft.history.HistoryEvent;
import io.tidemark.raft.history.HistoryPage;
import io.tidemark.raft.history.HistorySettings;
import io.tidemark.raft.history.store.NodeHistory;
import io.tidemark.raft.start.Troubles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A week in which every position moves all the time, recorded by the node's own history code. Only the minutes whose
 * samples survive thinning are simulated. Offsets are unrelated between queues, so they compress badly.
 */
final class SimulatedWeek {

    static final int GROUP_POSITIONS = 128;

    /** The groups that are reset now and then, and that the benchmark reads. */
    private static final int READ_GROUPS = 100;

    private static final int QUEUES = 8;
    private static final int GROUP_ROWS = GROUP_POSITIONS / QUEUES;
    private static final int BROKERS = 4;

    /** Each step commits all rows, spread over this many entries in one minute. */
    private static final int COMMITS = 20;

    /** A group that is read gets a reset once in this many steps. */
    private static final int RESET_STEPS = 20;

    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();

    final long startMillis;
    final long endMillis;

    private final String[] rows;

    /** The end of each simulated minute. */
    private final List<Long> steps = new ArrayList<>();

    /**
     * The size of the history.
     *
     * @param dayBytes the growth per day of the history that is older than a day
     */
    record Size(long bytes, long dayBytes) {}

    SimulatedWeek(int positions, long nowMillis) {
        endMillis = nowMillis / MINUTE * MINUTE;
        startMillis = (endMillis - 7 * DAY) / HOUR * HOUR + HOUR;
        for (long time = startMillis; time <= endMillis; time += MINUTE) {
            long age = endMillis - time;
            if (time % (age > DAY ? HOUR : age > 2 * HOUR ? 10 * MINUTE : MINUTE) == 0) {
                steps.add(time);
            }
        }
        rows = new String[(positions + GROUP_POSITIONS - 1) / GROUP_POSITIONS * GROUP_ROWS];
        Arrays.setAll(
                rows,
                row -> RowKey.of(
                        "broker-" + row % BROKERS,
                        "orders-topic-" + (row / BROKERS * 7_919L % 1_000),
                        group(row / GROUP_ROWS)));
    }

    static String group(int number) {
        return "consumer-group-" + number;
    }

    int readGroups() {
        return Math.min(READ_GROUPS, rows.length / GROUP_ROWS);
    }

    long positions() {
        return (long) rows.length * QUEUES;
    }

    /** Returns the table at the end of the week. */
    FrozenOffsets lastTable() {
        OffsetTable table = OffsetTable.empty(FormatLevel.HISTORY);
        commitAll(table, AppliedEntries.NONE, steps.size() - 1);
        return table.freeze();
    }

    /** Records the week in the data directory of a stopped node. */
    Size record(Path root, String clusterId) throws IOException, InterruptedException {
        OffsetTable table = OffsetTable.empty(FormatLevel.HISTORY);
        Troubles troubles = new Troubles();
        NodeHistory.Site site = new NodeHistory.Site(
                root, clusterId, Optional.empty(), () -> root.toFile().getUsableSpace());
        Consumer<ReadListener<TableSummary>> read =
                listener -> listener.completed(table.summary().index(), table.summary());
        List<Long> dailyBytes = new ArrayList<>();
        try (NodeHistory history =
                new NodeHistory(HistorySettings.DEFAULT, site, table, read, new NoPeers(), troubles)) {
            for (int step = 0; step < steps.size(); step++) {
                resetSome(table, history.recorder(), step);
                commitAll(table, history.recorder(), step);
                awaitWriter(history, troubles);
                if ((steps.get(step) - startMillis) % DAY == 0) {
                    dailyBytes.add(history.status().bytes());
                }
            }
            return new Size(history.status().bytes(), (dailyBytes.get(5) - dailyBytes.get(1)) / 4);
        }
    }

    private void resetSome(OffsetTable table, AppliedEntries recorder, int step) {
        CommitOffsets.Builder positions = new CommitOffsets.Builder();
        EntryChanges changes = new EntryChanges();
        for (int group = step % RESET_STEPS; step > 0 && group < readGroups(); group += RESET_STEPS) {
            for (int queueId = 0; queueId < QUEUES; queueId++) {
                int row = group * GROUP_ROWS;
                long before = offset(row, queueId, step - 1);
                positions.put(rows[row], queueId, before / 2);
                changes.add(rows[row], queueId, before, before / 2);
            }
        }
        if (changes.size() > 0) {
            long timeMillis = steps.get(step) - MINUTE;
            Command reset = new Authored(
                    new Author(ChangeKind.RESET, "ops", "10.0.0.7", "replay after a bad deployment", step, 0),
                    new ResetOffsets(positions.build(timeMillis)));
            long index = index(step, 0);
            recorder.beforeEntry(index, timeMillis);
            table.apply(index, 1, timeMillis, reset::applyTo);
            recorder.applied(index, timeMillis, reset, changes);
        }
    }

    private void commitAll(OffsetTable table, AppliedEntries recorder, int step) {
        for (int commit = 0; commit < COMMITS; commit++) {
            int first = commit;
            long index = index(step, 1 + commit);
            long timeMillis = steps.get(step) - MINUTE + commit * MINUTE / COMMITS;
            recorder.beforeEntry(index, timeMillis);
            table.apply(index, 1, timeMillis, editor -> {
                for (int row = first; row < rows.length; row += COMMITS) {
                    for (int queueId = 0; queueId < QUEUES; queueId++) {
                        editor.put(rows[row], queueId, offset(row, queueId, step));
                    }
                }
            });
        }
    }

    private static long index(int step, int entry) {
        return 1 + step * (COMMITS + 1L) + entry;
    }

    /** Returns an offset that starts below 100 million and grows by up to 1,000 per minute. */
    private long offset(int row, int queueId, int step) {
        SplittableRandom position = new SplittableRandom((long) row * QUEUES + queueId);
        return position.nextInt(100_000_000)
                + (1L + position.nextInt(1_000)) * ((steps.get(step) - startMillis) / MINUTE);
    }

    /** Waits until the history has written all that it was given, as a read does. */
    private static void awaitWriter(History history, Troubles troubles) throws IOException, InterruptedException {
        BlockingQueue<Boolean> caughtUp = new ArrayBlockingQueue<>(1);
        do {
            if (!troubles.lines().isEmpty()) {
                throw new IOException(troubles.lines().get(0));
            }
            history.operation(0, "", 1, new ReadListener<>() {
                @Override
                public void completed(long revision, HistoryPage<HistoryEvent> page) {
                    caughtUp.add(true);
                }

                @Override
                public void failed(StoreFailure failure) {
                    caughtUp.add(false);
                }
            });
        } while (!caughtUp.take());
    }

    private static final class NoPeers implements PeerMessages {

        @Override
        public void serve(String channel, Function<byte[], CompletableFuture<byte[]>> handler) {}

        @Override
        public List<String> others() {
            return List.of();
        }

        @Override
        public CompletableFuture<byte[]> ask(String member, String channel, byte[] request, Duration timeout) {
            return CompletableFuture.failedFuture(new IOException("there are no other nodes"));
        }
    }
}
