package io.tidemark.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommitOffsets;
import io.tidemark.table.snapshot.SnapshotOrigin;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a stopped node still has, and a storage that is made of it. */
class LastTableTest {

    private static final Endpoint HERE = new Endpoint("127.0.0.1", 1);
    private static final Endpoint THERE = new Endpoint("127.0.0.1", 2);

    @TempDir
    Path temporary;

    @Test
    void equalsTheSnapshotPlusLaterLogEntries() throws Exception {
        LogFixture fixture = LogFixture.create(temporary.resolve("node"));
        OffsetTable expected = writeThreeSavedAndThreeLogged(fixture);

        LastTable last = LastTable.read(fixture.directory, FormatLevel.OLDEST);

        assertThat(last.table().summary()).isEqualTo(expected.summary());
        assertThat(last.index()).isEqualTo(7);
        assertThat(last.term()).isEqualTo(3);
        assertThat(last.voters()).containsExactlyInAnyOrder(HERE, THERE);
    }

    @Test
    void aLogThatLostAnEntryIsRejected() throws Exception {
        LogFixture fixture = LogFixture.create(temporary.resolve("node"));
        OffsetTable written = writeThreeSavedAndThreeLogged(fixture);
        assertThat(written.positions()).isEqualTo(4);
        try (RocksLog log = RocksLog.open(fixture.directory.log(), true)) {
            log.delete(7, 8, 1);
        }

        assertThatThrownBy(() -> LastTable.read(fixture.directory, FormatLevel.OLDEST))
                .isInstanceOf(DamagedStorageException.class)
                .hasMessageContaining("entries up to index=7 were acknowledged");
    }

    @Test
    void newStorageHasTheSameTableAndStartsAtTheNextIndex() throws Exception {
        LogFixture fixture = LogFixture.create(temporary.resolve("node"));
        writeThreeSavedAndThreeLogged(fixture);
        LastTable last = LastTable.read(fixture.directory, FormatLevel.OLDEST);
        for (Path logPath : List.of(temporary.resolve("new/raft"), temporary.resolve("disk"))) {
            DataDirectory made = new DataDirectory(temporary.resolve("new"), logPath);

            NewStorage.create(
                    made, new SnapshotOrigin("new", "n1"), last.table().freeze(), last.index(), last.term(), HERE);

            LastTable read = LastTable.read(made, FormatLevel.OLDEST);
            assertThat(read.table().summary()).isEqualTo(last.table().summary());
            assertThat(read.index()).isEqualTo(7);
            assertThat(read.term()).isEqualTo(3);
            assertThat(read.voters()).containsExactly(HERE);
            assertThat(StorageInspection.inspect(made, new SnapshotTables()))
                    .isEqualTo(new StorageInspection.Finding("", true));
            VerifiedLogStorage log = new LogFixture(made).open();
            assertThat(log.getFirstLogIndex()).isEqualTo(8);
            assertThat(log.appendEntries(LogFixture.entries(8, 9, 4))).isEqualTo(2);
            log.shutdown();
            DurableFiles.deleteTree(made.root());
        }
    }

    /** A snapshot of index 3 and a log from 1 to 7, the last entry of which is no command. */
    private static OffsetTable writeThreeSavedAndThreeLogged(LogFixture fixture) throws Exception {
        try (SnapshotFixture snapshots = new SnapshotFixture(fixture.directory)) {
            for (int offset = 1; offset <= 3; offset++) {
                snapshots.apply("orders", offset);
            }
            assertThat(snapshots.take().isOk()).isTrue();
            VerifiedLogStorage log = fixture.open();
            assertThat(log.appendEntries(LogFixture.entries(1, 3, 1))).isEqualTo(3);
            for (int index = 4; index <= 6; index++) {
                CommitOffsets commit = new CommitOffsets.Builder()
                        .put("T" + index + "@G", 0, index)
                        .build(2_000 + index);
                LogEntry entry = LogFixture.entry(index, 2);
                entry.setData(ByteBuffer.wrap(CommandCodec.encode(commit)));
                assertThat(log.appendEntry(entry)).isTrue();
                assertThat(snapshots.table.apply(index, 2, commit.timeMillis(), commit::applyTo))
                        .isEqualTo(1);
            }
            assertThat(log.appendEntry(LogFixture.configuration(7, 3, new PeerId(HERE, 0), new PeerId(THERE, 0))))
                    .isTrue();
            log.shutdown();
            return snapshots.table;
        }
    }
}
