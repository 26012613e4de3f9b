package io.tidemark.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.StartFault;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A log in a temporary directory, which tests open as JRaft does, kill as a power cut would, and corrupt on disk. */
final class LogFixture {

    private static final String GROUP = "test";

    final DataDirectory directory;
    final ConfigurationManager configurations = new ConfigurationManager();
    final StartFault fault = new StartFault();

    /** The errors that an open log reported for unreadable entries. */
    final List<RuntimeException> corruptions = new ArrayList<>();

    LogFixture(DataDirectory directory) {
        this.directory = directory;
    }

    /** A new, empty storage. */
    static LogFixture create(Path root) throws Exception {
        DataDirectory directory = DataDirectory.at(root);
        NewStorage.create(directory);
        return new LogFixture(directory);
    }

    VerifiedLogStorage open() {
        return open(new InspectedLog());
    }

    /** Opens the log as a restarting node does. */
    VerifiedLogStorage inspectAndOpen() throws Exception {
        try (InspectedLog inspected = new InspectedLog()) {
            assertThat(StorageInspection.inspect(directory, new SnapshotTables(), inspected)
                            .complete())
                    .isTrue();
            return open(inspected);
        }
    }

    private VerifiedLogStorage open(InspectedLog inspected) {
        VerifiedLogStorage log = new VerifiedLogStorage(
                directory, inspected, true, fault, new ConfigurationHistory(), nanos -> {}, corruptions::add);
        assertThat(log.init(options())).as("init, fault=%s", fault.reason()).isTrue();
        return log;
    }

    /** Opens a log that must be rejected, and returns the error. */
    DamagedStorageException openRejected() {
        VerifiedLogStorage log = new VerifiedLogStorage(
                directory, new InspectedLog(), true, fault, new ConfigurationHistory(), nanos -> {}, corruptions::add);
        assertThat(log.init(options())).as("init of a damaged log").isFalse();
        assertThat(fault.reason()).containsInstanceOf(DamagedStorageException.class);
        return (DamagedStorageException) fault.reason().orElseThrow();
    }

    private LogStorageOptions options() {
        LogStorageOptions options = new LogStorageOptions();
        options.setGroupId(GROUP);
        options.setConfigurationManager(configurations);
        options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
        return options;
    }

    /** What is on the disk while the log is open: as a kill leaves it. */
    LogFixture killedCopy(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(directory.root())) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Path copy = root.resolve(directory.root().relativize(file));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy);
                }
            }
        }
        return new LogFixture(DataDirectory.at(root));
    }

    /** RocksDB's newest write-ahead log that has something in it. */
    Path wal() throws IOException {
        return newest(".log");
    }

    Path newest(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory.log())) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .filter(file -> file.toFile().length() > 0)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    /** Flips a bit in the data of an entry of a closed log, in a way that RocksDB does not notice. */
    void corruptEntry(long index) throws Exception {
        try (RocksLog log = RocksLog.open(directory.log(), true)) {
            byte[] stored = Objects.requireNonNull(log.entry(index));
            stored[stored.length - Integer.BYTES - 1] ^= 1; // before the checksum
            log.append(index, List.of(stored));
        }
    }

    static void flipBit(Path file, int position, int bit) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= (byte) (1 << bit);
        Files.write(file, bytes);
    }

    static void cut(Path file, long bytes) throws IOException {
        byte[] content = Files.readAllBytes(file);
        byte[] kept = new byte[(int) (content.length - bytes)];
        System.arraycopy(content, 0, kept, 0, kept.length);
        Files.write(file, kept);
    }

    static List<LogEntry> entries(long from, long to, long term) {
        List<LogEntry> entries = new ArrayList<>();
        for (long index = from; index <= to; index++) {
            entries.add(entry(index, term));
        }
        return entries;
    }

    static LogEntry entry(long index, long term) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.setId(new LogId(index, term));
        entry.setData(ByteBuffer.wrap(("commit number " + index).getBytes(StandardCharsets.UTF_8)));
        return entry;
    }

    static LogEntry configuration(long index, long term, PeerId... peers) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
        entry.setId(new LogId(index, term));
        entry.setPeers(List.of(peers));
        return entry;
    }
}
