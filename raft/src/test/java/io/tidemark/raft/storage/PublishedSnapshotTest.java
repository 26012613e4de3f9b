package io.tidemark.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.snapshot.OffsetSnapshotWriter;
import io.tidemark.table.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with a snapshot at index 1 and a log up to 9, which has published files at 4 and 7. */
class PublishedSnapshotTest {
    @TempDir
    Path root;

    private DataDirectory directory;
    private LogFixture log;
    private SnapshotFixture snapshots;

    @BeforeEach
    void publishTwice() throws Exception {
        log = LogFixture.create(root);
        directory = log.directory;
        VerifiedLogStorage open = log.open();
        open.appendEntries(LogFixture.entries(1, 9, 1));
        open.shutdown();
        snapshots = new SnapshotFixture(directory);
        snapshots.apply("topic", 1);
        assertThat(snapshots.take().isOk()).isTrue();
        Files.createDirectories(DurableFiles.directoryOf(directory.publishedFile()));
        publish(4, 1);
        publish(7, 1);
    }

    @AfterEach
    void close() {
        snapshots.close();
    }

    @Test
    void aStartUsesACopyOfTheFileAndKeepsOneEarlierIntervalOfTheLog() throws Exception {
        assertThat(start()).isEqualTo("table=7 log=5");

        Files.writeString(directory.publishedFile(), "edited");
        assertThat(start()).isEqualTo("table=7 log=5");
        try (SnapshotFixture restarted = new SnapshotFixture(directory);
                SnapshotReader reader = Objects.requireNonNull(restarted.open())) {
            assertThat(restarted.store.load(reader).summary()).isEqualTo(snapshots.table.summary());
            assertThat(reader.load().getPeersList()).containsExactly("127.0.0.1:1");
            assertThat(reader.load().getLastIncludedTerm()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"flipped", "cut", "deleted", "replaced", "record"})
    void afterAnyDamageAStartUsesTheSnapshotAndTheWholeLog(String damage) throws Exception {
        Path file = directory.publishedFile();
        Path snapshot = NewestSnapshot.find(directory).orElseThrow().offsets();
        switch (damage) {
            case "flipped" -> LogFixture.flipBit(file, 30, 0);
            case "cut" -> LogFixture.cut(file, 30);
            case "deleted" -> Files.delete(file);
            case "replaced" -> Files.copy(snapshot, file, StandardCopyOption.REPLACE_EXISTING);
            default -> LogFixture.flipBit(snapshot.resolveSibling("published"), 27, 0);
        }

        assertThat(start()).isEqualTo("table=1 log=1");
        assertThat(directory.snapshots().resolve("temp")).doesNotExist();
    }

    @Test
    void aFileFromAfterAChangeOfMembersIsNotUsed() throws Exception {
        publish(9, 8);

        assertThat(start()).isEqualTo("table=1 log=1");
    }

    @Test
    void theFileIsNotCopiedIfThatLeavesNoRoomForTheLog() throws Exception {
        long free = Files.size(directory.publishedFile()) + (1 << 20);

        PublishedSnapshot.adopt(directory, snapshots -> free);

        assertThat(NewestSnapshot.find(directory).orElseThrow().index()).isOne();
    }

    @Test
    void aNewerSnapshotWins() throws Exception {
        snapshots.apply("topic", 8);
        snapshots.take();

        assertThat(start()).isEqualTo("table=8 log=1");
    }

    @Test
    void anAdoptedSnapshotGetsRecordsToo() throws Exception {
        start();
        publish(9, 1);

        assertThat(start()).isEqualTo("table=9 log=8");
    }

    private void publish(long index, long membersIndex) throws IOException {
        while (snapshots.index() < index) {
            snapshots.apply("topic", index);
        }
        SnapshotFile file = new OffsetSnapshotWriter()
                .writeAndRelease(snapshots.table.freeze(), SnapshotFixture.ORIGIN, directory.publishedFile());
        PublishedSnapshot.record(directory, file, snapshots.table.summary(), membersIndex);
    }

    /** Returns the index of the table that a start loads, and the log's first index. */
    private String start() throws Exception {
        assertThat(StorageInspection.inspect(directory, new SnapshotTables()).complete())
                .isTrue();
        OffsetTable table = StorageInspection.readSnapshot(directory, new SnapshotTables())
                .orElseThrow()
                .table();
        VerifiedLogStorage open = log.open();
        long first = open.getFirstLogIndex();
        open.shutdown();
        return "table=" + table.summary().index() + " log=" + first;
    }
}
