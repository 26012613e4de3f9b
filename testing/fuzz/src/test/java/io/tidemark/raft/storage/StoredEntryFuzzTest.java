package io.tidemark.raft.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.tidemark.fuzz.AllocationBound;
import io.tidemark.fuzz.Checksums;
import io.tidemark.fuzz.GoldenFiles;
import io.tidemark.table.stopped.LoggedEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** JRaft's entries as they lie in the log, without their checksum. */
class StoredEntryFuzzTest {

    private static final long INDEX = 7;

    static Stream<byte[]> entries() {
        LogEntry command = entry(EntryType.ENTRY_TYPE_DATA);
        command.setData(ByteBuffer.wrap(GoldenFiles.hex("commit-offsets-v1.hex")));
        LogEntry configuration = entry(EntryType.ENTRY_TYPE_CONFIGURATION);
        configuration.setPeers(List.of(new PeerId("127.0.0.1", 10_922), new PeerId("127.0.0.1", 10_932)));
        configuration.setLearners(List.of(new PeerId("127.0.0.1", 10_942)));
        configuration.setOldPeers(List.of(new PeerId("127.0.0.1", 10_922)));
        return Stream.of(command, configuration, entry(EntryType.ENTRY_TYPE_NO_OP))
                .map(StoredEntry::encode)
                .map(Checksums::unsealed);
    }

    private static LogEntry entry(EntryType type) {
        LogEntry entry = new LogEntry(type);
        entry.setId(new LogId(INDEX, 2));
        return entry;
    }

    @MethodSource("entries")
    @FuzzTest
    void entryIsDecodedOrReportedAsCorrupt(byte[] unsealed) throws IOException {
        byte[] stored = Checksums.sealed(unsealed);
        StoredEntry read = AllocationBound.hold(stored, () -> StoredEntry.decode(INDEX, stored, 1));
        LogEntry entry = read.entry();
        if (entry != null && read.problem().isEmpty()) {
            byte[] written = StoredEntry.encode(entry);
            LogEntry again = StoredEntry.decode(INDEX, written, 1).entry();
            assertArrayEquals(written, again == null ? null : StoredEntry.encode(again));
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                assertEquals(INDEX, VerifiedLog.configurationOf(entry).getId().getIndex());
            }
        }
        assertTold(stored);
    }

    /** Whatever it is, dump-log has one line for it. */
    private static void assertTold(byte[] stored) throws IOException {
        List<LoggedEntry> told = new ArrayList<>();
        byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(INDEX).array();
        new LogReading(INDEX, INDEX, told::add).take(key, stored);
        assertEquals(1, told.size());
    }
}
