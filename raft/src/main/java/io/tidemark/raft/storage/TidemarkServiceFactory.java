package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import io.tidemark.raft.start.StartFault;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates a node's log, meta and snapshot storage for {@code NodeOptions.setServiceFactory}. The storage verifies its
 * files before use, and reports a rejection to a {@link StartFault}. The files must exist; see
 * {@link NewStorage#create}.
 */
public final class TidemarkServiceFactory implements JRaftServiceFactory {

    private final DataDirectory directory;
    private final SnapshotBallast ballast;
    private final StartFault fault;
    private final LongConsumer logged;
    private final Consumer<RuntimeException> onCorruptLog;
    private final FollowerReads followerReads = new FollowerReads();
    private final ConfigurationHistory configurations = new ConfigurationHistory();

    private volatile @Nullable VerifiedLogStorage log;
    private volatile InspectedLog inspected = new InspectedLog();

    /**
     * Creates the factory.
     *
     * @param logged receives the duration of each log append, in nanoseconds
     * @param onCorruptLog called when a log entry has become unreadable; the node must then stop
     */
    public TidemarkServiceFactory(
            DataDirectory directory,
            SnapshotBallast ballast,
            StartFault fault,
            LongConsumer logged,
            Consumer<RuntimeException> onCorruptLog) {
        this.directory = directory;
        this.ballast = ballast;
        this.fault = fault;
        this.logged = logged;
        this.onCorruptLog = onCorruptLog;
    }

    /** Makes the log storage use the log that an inspection has left open. Call before JRaft starts. */
    public void reuse(InspectedLog inspected) {
        this.inspected = inspected;
    }

    /** The directory whose parts are {@code logUri}, {@code raftMetaUri} and {@code snapshotUri}. */
    public DataDirectory directory() {
        return directory;
    }

    /** The configurations that the log holds. */
    public ConfigurationHistory configurations() {
        return configurations;
    }

    /** Which followers are copying a snapshot from this node. */
    public FollowerReads followerReads() {
        return followerReads;
    }

    /** Records durably how far the log is fsynced; blocks for an fsync. Called with every snapshot. */
    public void recordLogEnd() {
        VerifiedLogStorage present = log;
        if (present != null) {
            present.recordEnd();
        }
    }

    /** Whether the log has stored this entry, so that {@link #configurations} has all configurations before it. Reads the log. */
    public boolean hasStored(long index, long term) {
        VerifiedLogStorage present = log;
        LogEntry entry = present == null || present.getLastLogIndex() < index ? null : present.getEntry(index);
        return entry != null && entry.getId().getTerm() == term;
    }

    /** As {@link VerifiedLogStorage#termIfOnlyOnDisk}. */
    public long termIfOnlyOnDisk(long index) {
        VerifiedLogStorage present = log;
        return present == null ? 0 : present.termIfOnlyOnDisk(index);
    }

    /** Returns the number of the log write in progress, counted from 1, or 0 if there is none. Never blocks. */
    public long logWriteInFlight() {
        VerifiedLogStorage present = log;
        return present == null ? 0 : present.writeInFlight();
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions raftOptions) {
        requireArgument(uri.equals(directory.log().toString()), "logUri=" + uri + ", expected " + directory.log());
        VerifiedLogStorage created = new VerifiedLogStorage(
                directory, inspected, raftOptions.isSync(), fault, configurations, logged, onCorruptLog);
        log = created;
        return created;
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return new ObservedSnapshotStorage(
                options.getSnapshotUri(),
                options.getSnapshotTempUri(),
                options.getRaftOptions(),
                followerReads,
                ballast);
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions raftOptions) {
        requireArgument(
                uri.equals(directory.meta().toString()), "raftMetaUri=" + uri + ", expected " + directory.meta());
        return new ChecksummedRaftMetaStorage(directory, fault);
    }

    @Override
    public LogEntryCodecFactory createLogEntryCodecFactory() {
        return LogEntryV2CodecFactory.getInstance();
    }

    private static void requireArgument(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
