package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JRaft's snapshot storage, with four additions. It tracks whether a follower is copying a snapshot. It adds a
 * checksum to JRaft's meta file. It deletes the ballast file if the disk is too full to create a directory, because
 * JRaft would halt the node on that error. It copies snapshots from a leader with an IPv6 address.
 */
final class ObservedSnapshotStorage extends LocalSnapshotStorage {

    private static final Logger LOG = LoggerFactory.getLogger(ObservedSnapshotStorage.class);

    private final RaftOptions raftOptions;
    private final FollowerReads reads;
    private final SnapshotBallast ballast;

    ObservedSnapshotStorage(
            String path,
            @Nullable String tempPath,
            RaftOptions raftOptions,
            FollowerReads reads,
            SnapshotBallast ballast) {
        super(path, tempPath, raftOptions);
        this.raftOptions = raftOptions;
        this.reads = reads;
        this.ballast = ballast;
    }

    @Override
    public @Nullable SnapshotReader open() {
        SnapshotReader reader = super.open();
        return reader == null ? null : new ObservedSnapshotReader(this, raftOptions, reader, reads);
    }

    @Override
    public @Nullable SnapshotCopier startToCopyFrom(String uri, SnapshotCopierOptions options) {
        SnapshotSource source = SnapshotSource.of(uri, options);
        return super.startToCopyFrom(source.uri(), source.options());
    }

    @Override
    public @Nullable SnapshotWriter create(boolean fromEmpty) {
        SnapshotWriter writer = super.create(fromEmpty);
        if (writer == null) {
            LOG.warn("cannot create a snapshot directory; deleting the ballast file and retrying");
            ballast.drop();
            writer = super.create(fromEmpty);
        }
        return writer == null ? null : checksummed(writer);
    }

    /**
     * Replaces JRaft's writer with one for the same directory. JRaft's writer holds no resources, so it is just
     * dropped.
     */
    private @Nullable SnapshotWriter checksummed(SnapshotWriter writer) {
        ChecksummedSnapshotWriter checksummed = new ChecksummedSnapshotWriter(writer.getPath(), this, raftOptions);
        return checksummed.init(null) ? checksummed : null;
    }
}
