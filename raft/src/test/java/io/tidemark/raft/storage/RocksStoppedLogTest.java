package io.tidemark.raft.storage;

import static io.tidemark.raft.storage.LogFixture.configuration;
import static io.tidemark.raft.storage.LogFixture.cut;
import static io.tidemark.raft.storage.LogFixture.entry;
import static io.tidemark.raft.storage.LogFixture.flipBit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.Author;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.RowSelection;
import io.tidemark.table.command.AdvanceBrokerOffsets;
import io.tidemark.table.command.Authored;
import io.tidemark.table.command.CloneGroup;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommitOffsets;
import io.tidemark.table.command.DeleteOffsets;
import io.tidemark.table.command.ForgetBroker;
import io.tidemark.table.command.ReleaseOffsets;
import io.tidemark.table.command.ResetOffsets;
import io.tidemark.table.command.RestoreOffsets;
import io.tidemark.table.stopped.LoggedEntry;
import io.tidemark.table.stopped.StoppedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksStoppedLogTest {

    @TempDir
    Path temporary;

    @Test
    void reportsEachEntrysTypeTimeAndPositions() throws Exception {
        LogFixture fixture = written();

        assertThat(read(fixture, 1, Long.MAX_VALUE))
                .containsExactly(
                        new LoggedEntry(1L, 1L, "configuration", null, null, 0, "", null),
                        new LoggedEntry(2L, 1L, "CommitOffsets", 1_700_000_000_002L, 2, bytesOf(2), "", null),
                        new LoggedEntry(3L, 1L, "CommitOffsets", 1_700_000_000_003L, 2, bytesOf(3), "", null),
                        new LoggedEntry(4L, 2L, "no-op", null, null, 0, "", null),
                        new LoggedEntry(5L, 2L, "CommitOffsets", 1_700_000_000_005L, 2, bytesOf(5), "", null));
    }

    @Test
    void reportsAnOperatorsChangeWithItsAuthor() throws Exception {
        Author author = new Author(ChangeKind.UNDO, "ops", "127.0.0.1", "why", 7, 5);
        byte[] data =
                CommandCodec.encode(new Authored(author, RestoreOffsets.of(9, Map.of(new PositionKey("T@G", 0), 3L))));
        LogEntry entry = commit(1, 1);
        entry.setData(ByteBuffer.wrap(data));
        LogFixture fixture = LogFixture.create(temporary.resolve("n1"));
        VerifiedLogStorage log = fixture.open();
        assertThat(log.appendEntry(entry)).isTrue();
        log.shutdown();

        assertThat(read(fixture, 1, 1))
                .containsExactly(new LoggedEntry(1L, 1L, "RestoreOffsets", 9L, 1, data.length, "", author));
    }

    @Test
    void readsARangeAndStopsOnRequest() throws Exception {
        LogFixture fixture = written();

        assertThat(read(fixture, 3, 4)).extracting(LoggedEntry::index).containsExactly(3L, 4L);
        List<LoggedEntry> first = new ArrayList<>();
        new RocksStoppedLog().read(root(fixture), "", 2, Long.MAX_VALUE, entry -> {
            first.add(entry);
            return first.size() < 2;
        });
        assertThat(first).extracting(LoggedEntry::index).containsExactly(2L, 3L);
    }

    @Test
    void beginsAtTheFirstEntryThatIsNotInASnapshot() throws Exception {
        LogFixture fixture = written();
        VerifiedLogStorage log = fixture.open();
        assertThat(log.truncatePrefix(4)).isTrue();
        log.shutdown();

        assertThat(read(fixture, 1, Long.MAX_VALUE))
                .extracting(LoggedEntry::index)
                .containsExactly(4L, 5L);
    }

    @Test
    void changesNothingInTheDirectory() throws Exception {
        LogFixture fixture = written();
        Files.createFile(fixture.directory.lockFile());
        Map<String, String> before = content(fixture.directory.root());
        assertThat(read(fixture, 1, Long.MAX_VALUE)).hasSize(5);
        assertThat(content(fixture.directory.root())).isEqualTo(before);

        LogFixture killed = written(temporary.resolve("again"), false);
        Map<String, String> unflushed = content(killed.directory.root());
        assertThat(read(killed, 1, Long.MAX_VALUE)).hasSize(5);
        assertThat(content(killed.directory.root())).isEqualTo(unflushed);
    }

    @Test
    void rejectsADirectoryThatARunningNodeHolds() throws Exception {
        LogFixture fixture = written();
        try (DirectoryLock held = DirectoryLock.acquire(fixture.directory)) {
            assertThat(held).isNotNull();
            assertThatThrownBy(() -> read(fixture, 1, 5))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("running process")
                    .hasMessageContaining("Stop the node");
        }
        assertThat(read(fixture, 1, 5)).hasSize(5);
    }

    @Test
    void rejectsADirectoryWithoutALog() {
        assertThatThrownBy(() -> new RocksStoppedLog().read(temporary.toString(), "", 1, 5, entry -> true))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no Raft log in " + temporary)
                .hasMessageContaining("storePathRootDir");
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void reportsCorruptAndMissingEntriesAndContinues() throws Exception {
        LogFixture fixture = LogFixture.create(temporary.resolve("n1"));
        VerifiedLogStorage log = fixture.open();
        LogEntry senseless = entry(4, 1);
        // The storage checks the order of terms within one call.
        assertThat(log.appendEntries(List.of(commit(1, 1), commit(2, 2), commit(3, 2))))
                .isEqualTo(3);
        assertThat(log.appendEntries(List.of(senseless, commit(5, 2)))).isEqualTo(2);
        log.shutdown();
        fixture.corruptEntry(3);
        try (RocksLog rocks = RocksLog.open(fixture.directory.log(), true)) {
            rocks.append(8, List.of(new byte[] {9, 9}));
        }

        assertThat(read(fixture, 1, Long.MAX_VALUE))
                .extracting(entry -> entry.index() + " " + entry.problem())
                .satisfiesExactly(
                        one -> assertThat(one).isEqualTo("1 "),
                        two -> assertThat(two).isEqualTo("2 "),
                        three -> assertThat(three).isEqualTo("3 fails its checksum"),
                        four -> assertThat(four).isEqualTo("4 has term=1, but the previous entry has term=2"),
                        five -> assertThat(five).isEqualTo("5 "),
                        six -> assertThat(six).isEqualTo("6 missing up to index=7"),
                        eight -> assertThat(eight).isEqualTo("8 cannot be read"));
    }

    @Test
    void reportsEveryCommandTypeWithItsPositionCount() throws Exception {
        LogFixture fixture = LogFixture.create(temporary.resolve("n1"));
        VerifiedLogStorage log = fixture.open();
        CommitOffsets commit = new CommitOffsets.Builder()
                .put("T@G", 0, 1)
                .put("T@G", 1, 1)
                .put("T@G", 2, 1)
                .build(1);
        RowSelection group = new RowSelection("", "G", RowSelection.ANY_BROKER);
        long index = 1;
        for (Command command : List.of(
                new ResetOffsets(commit),
                new ReleaseOffsets(1, List.of(new PositionKey("T@G", 0))),
                new DeleteOffsets(1, group),
                new CloneGroup(1, group, "H"),
                new ForgetBroker(1, "b"),
                new AdvanceBrokerOffsets(
                        1,
                        1,
                        1,
                        new BrokerRows.Builder("b").row("T@G", false).put(0, 1).build()))) {
            LogEntry entry = entry(index++, 1);
            entry.setData(ByteBuffer.wrap(CommandCodec.encode(command)));
            assertThat(log.appendEntry(entry)).isTrue();
        }
        log.shutdown();

        assertThat(read(fixture, 1, Long.MAX_VALUE))
                .extracting(entry -> entry.type() + " " + entry.positions() + entry.problem())
                .containsExactly(
                        "ResetOffsets 3",
                        "ReleaseOffsets 1",
                        "DeleteOffsets null",
                        "CloneGroup null",
                        "ForgetBroker 0",
                        "AdvanceBrokerOffsets 1");
    }

    @Test
    void namesACommandThatCannotBeRead() throws Exception {
        LogFixture fixture = LogFixture.create(temporary.resolve("n1"));
        VerifiedLogStorage log = fixture.open();
        assertThat(log.appendEntry(entry(1, 1))).isTrue();
        log.shutdown();

        assertThat(read(fixture, 1, 1)).singleElement().satisfies(entry -> {
            assertThat(entry.term()).isEqualTo(1);
            assertThat(entry.type()).isNull();
            assertThat(entry.problem()).contains("magic=");
        });
    }

    @Test
    void reportsLostAcknowledgedEntries() throws Exception {
        LogFixture fixture = written();
        try (RocksLog rocks = RocksLog.open(fixture.directory.log(), true)) {
            rocks.delete(4, 6, 1);
        }

        List<LoggedEntry> entries = read(fixture, 1, Long.MAX_VALUE);
        assertThat(entries).hasSize(4);
        assertThat(entries.get(3).index()).isEqualTo(4);
        assertThat(entries.get(3).problem()).contains("up to index=5 were acknowledged");
        assertThat(read(fixture, 1, 3))
                .hasSize(3)
                .allSatisfy(entry -> assertThat(entry.problem()).isEmpty());
    }

    @Test
    void readsTheRemainsOfALogThatRocksDbRejects() throws Exception {
        LogFixture killed = written(temporary.resolve("again"), false);
        flipBit(killed.wal(), (int) Files.size(killed.wal()) / 2, 3);

        List<LoggedEntry> entries = read(killed, 1, Long.MAX_VALUE);
        assertThat(entries.get(0).index()).isNull();
        assertThat(entries.get(0).problem())
                .contains("RocksDB cannot open the log")
                .contains("a node");
        assertThat(entries).hasSizeGreaterThan(2).anySatisfy(entry -> {
            assertThat(entry.index()).isNotNull();
            assertThat(entry.problem()).isEmpty();
        });
    }

    @Test
    void reportsACorruptLogEndRecord() throws Exception {
        LogFixture fixture = written();
        cut(fixture.directory.logEndFile(), Files.size(fixture.directory.logEndFile()) - 3);

        List<LoggedEntry> entries = read(fixture, 1, Long.MAX_VALUE);
        assertThat(entries).hasSize(6);
        assertThat(entries.get(0).problem()).contains("the recorded end of the log is unknown");
    }

    @Test
    void reportsATermThatDiffersFromTheAcknowledgedEntry() throws Exception {
        LogFixture fixture = written();
        LogEnd end = LogEnd.open(fixture.directory);
        end.reached(new LogEnd.Place(5, 3));
        end.record();

        assertThat(read(fixture, 4, 5))
                .extracting(LoggedEntry::problem)
                .containsExactly("", "has term=2, but an entry with term=3 was acknowledged");
    }

    @Test
    void reportsACorruptBlockAndContinuesAfterIt() throws Exception {
        LogFixture fixture = LogFixture.create(temporary.resolve("n1"));
        VerifiedLogStorage log = fixture.open();
        Random random = new Random(1);
        for (long index = 1; index <= 400; index++) {
            // What cannot be compressed fills many blocks.
            LogEntry entry = entry(index, 1);
            byte[] data = new byte[1_000];
            random.nextBytes(data);
            entry.setData(ByteBuffer.wrap(data));
            assertThat(log.appendEntry(entry)).isTrue();
        }
        log.shutdown();
        // A log that is opened again begins with putting its entries into a file.
        fixture.open().shutdown();
        Path file = fixture.newest(".sst");
        flipBit(file, (int) Files.size(file) / 2, 3);

        List<LoggedEntry> entries = read(fixture, 1, Long.MAX_VALUE);
        List<LoggedEntry> unreadable = entries.stream()
                .filter(entry -> entry.problem().startsWith("RocksDB cannot read it"))
                .toList();

        assertThat(unreadable).singleElement().satisfies(corrupt -> {
            assertThat(corrupt.index()).isBetween(100L, 300L);
            assertThat(corrupt.problem()).contains("up to index=");
        });
        assertThat(entries).hasSizeBetween(350, 399);
        assertThat(entries.get(entries.size() - 1).index()).isEqualTo(400);
    }

    @Test
    void isFoundByTheCommandLine() {
        assertThat(ServiceLoader.load(StoppedLog.class)).singleElement().isInstanceOf(RocksStoppedLog.class);
    }

    private LogFixture written() throws Exception {
        return written(temporary.resolve("n1"), true);
    }

    /** @param flushed whether the node was stopped in good order; else it was killed */
    private static LogFixture written(Path root, boolean flushed) throws Exception {
        LogFixture fixture = LogFixture.create(root.resolve("first"));
        VerifiedLogStorage log = fixture.open();
        LogEntry noop = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
        noop.setId(new LogId(4, 2));
        PeerId peer = new PeerId("127.0.0.1", 1);
        for (LogEntry entry : List.of(configuration(1, 1, peer), commit(2, 1), commit(3, 1), noop, commit(5, 2))) {
            assertThat(log.appendEntry(entry)).isTrue();
        }
        if (flushed) {
            log.shutdown();
            return fixture;
        }
        LogFixture killed = fixture.killedCopy(root.resolve("killed"));
        log.shutdown();
        return killed;
    }

    private static LogEntry commit(long index, long term) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.setId(new LogId(index, term));
        entry.setData(ByteBuffer.wrap(command(index)));
        return entry;
    }

    private static byte[] command(long index) {
        return CommandCodec.encode(new CommitOffsets.Builder()
                .put("T@G", 0, index)
                .put("T@G", 1, 2 * index)
                .build(1_700_000_000_000L + index));
    }

    private static int bytesOf(long index) {
        return command(index).length;
    }

    private static List<LoggedEntry> read(LogFixture fixture, long from, long to) throws IOException {
        List<LoggedEntry> entries = new ArrayList<>();
        new RocksStoppedLog().read(root(fixture), "", from, to, entries::add);
        return entries;
    }

    private static String root(LogFixture fixture) {
        return fixture.directory.root().toString();
    }

    /** Every file with its bytes. */
    private static Map<String, String> content(Path root) throws IOException {
        Map<String, String> content = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                content.put(
                        root.relativize(file).toString(),
                        Files.isDirectory(file) ? "" : HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return content;
    }
}
