package io.tidemark.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that publishes a large table allows a start from that file only if the entries in it need no replay. */
@Tag("slow")
class StartFromFileTest extends ThreeStores {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int BATCH = 1_000;

    /** Enough rows for a file of more than 8 MiB. */
    private static final int ROWS = 40 * BATCH;

    /** Enough changes for a start from the file to be quicker than a replay. */
    private static final int MOVED_ROWS = 6 * BATCH;

    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    private volatile String stalledLog = "";
    private String node = "";
    private long offset;

    @Override
    StoreObserver observer(String nodeId) {
        return new StoreObserver() {
            @Override
            public void logged(long nanos) {
                if (nodeId.equals(stalledLog)) {
                    resumed.join();
                }
            }
        };
    }

    @BeforeEach
    void snapshotALargeTable() {
        node = leader();
        move(ROWS);
        moveUntilRecorded();
    }

    @AfterEach
    void resume() {
        resumed.complete(true);
    }

    @Test
    void notBeforeTheHistoryHasStoredTheirEvents() throws Exception {
        subscribersDone = resumed;

        requireNoRecordUntilResumed();
    }

    /** A leader applies what its followers have stored, so its table can be past a change of members that its log storage has not seen. */
    @Test
    void notBeforeTheLogHasStoredThem() throws Exception {
        stalledLog = node;

        requireNoRecordUntilResumed();
    }

    private void requireNoRecordUntilResumed() throws IOException {
        long first = move(MOVED_ROWS);
        awaitPublished();
        // The replacement shows that the publisher has finished with the first file.
        Files.delete(files().publishedFile());
        await().atMost(TIMEOUT).until(() -> Files.exists(files().publishedFile()));
        assertThat(recordedIndex()).isLessThan(first);

        resume();
        moveUntilRecorded();
    }

    private void moveUntilRecorded() {
        long first = move(MOVED_ROWS);
        await().atMost(TIMEOUT).until(() -> {
            move(MOVED_ROWS);
            awaitPublished();
            return recordedIndex() >= first;
        });
    }

    private long move(int rows) {
        offset++;
        long revision = 0;
        for (int from = 0; from < rows; from += BATCH) {
            revision = set(IntStream.range(from, from + BATCH)
                    .mapToObj(row ->
                            new Position(PositionKey.of("", "t".repeat(110) + row, "g".repeat(110), 0), offset))
                    .toList());
        }
        return revision;
    }

    private long set(List<Position> positions) {
        return change(store(node), TableChange.set(positions)).awaitRevision();
    }

    private void awaitPublished() {
        String marker = "marker" + offset;
        set(List.of(new Position(PositionKey.of("", "t", marker, 0), 0)));
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> Files.readString(files().publishedFile()).contains(marker));
    }

    /** Returns the index of the file that the node would start from, or 0. */
    private long recordedIndex() throws IOException {
        Path record = files().snapshots()
                .resolve("snapshot_" + store(node).figures().snapshots().index())
                .resolve("published");
        try {
            return Files.readAllLines(record).stream()
                    .filter(line -> line.startsWith("index="))
                    .mapToLong(line -> Long.parseLong(line.substring("index=".length())))
                    .sum();
        } catch (NoSuchFileException e) {
            return 0;
        }
    }

    private DataDirectory files() {
        return DataDirectory.at(directory.resolve(node));
    }
}
