package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * JRaft's snapshot writer, extended with the checksum of {@link SnapshotMetaFile}. Used for local snapshots and for
 * those installed from the leader, by one thread at a time.
 */
final class ChecksummedSnapshotWriter extends LocalSnapshotWriter {

    private @Nullable SnapshotMeta meta;

    ChecksummedSnapshotWriter(String path, LocalSnapshotStorage storage, RaftOptions raftOptions) {
        super(path, storage, raftOptions);
    }

    @Override
    public boolean saveMeta(SnapshotMeta saved) {
        meta = saved;
        return super.saveMeta(saved);
    }

    /**
     * Adds the checksum. JRaft calls this after all files are written, just before it renames the snapshot directory.
     */
    @Override
    public boolean sync() throws IOException {
        if (meta != null && getFileMeta(DataDirectory.OFFSETS_FILE) instanceof LocalFileMeta file) {
            LocalFileMeta checked = SnapshotMetaFile.sealed(meta, file);
            if (!removeFile(DataDirectory.OFFSETS_FILE) || !addFile(DataDirectory.OFFSETS_FILE, checked)) {
                return false;
            }
        }
        return super.sync();
    }
}
