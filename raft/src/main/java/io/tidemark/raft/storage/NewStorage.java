package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.snapshot.OffsetSnapshotWriter;
import io.tidemark.table.snapshot.SnapshotOrigin;
import java.io.IOException;
import java.nio.file.Path;

/** Creates a node's initial Raft storage, durably. */
public final class NewStorage {

    private NewStorage() {}

    /** Creates empty storage: no term, no vote and an empty log. */
    public static void create(DataDirectory directory) throws DirectoryFailedException {
        try {
            create(directory, LogEnd.Place.NONE);
        } catch (IOException e) {
            throw new DirectoryFailedException("create the storage in", directory.raft(), e);
        }
    }

    /** Creates storage whose log starts after {@code begin}, and whose current term is that of {@code begin}. */
    static void create(DataDirectory directory, LogEnd.Place begin) throws IOException {
        directory.create();
        new RaftMetaFile(directory).write(new RaftMetaFile.Promise(begin.term(), PeerId.emptyPeer()));
        LogEnd.create(directory, new LogEnd.Place(begin.index(), 0));
        RocksLog.create(directory.log(), begin.index() + 1);
    }

    /**
     * Creates storage that starts with a table, as if the node had just installed a snapshot: the snapshot, and an
     * empty log that starts after it.
     *
     * @param directory must have no storage yet
     * @param origin the cluster and node that the storage is for
     * @param index the snapshot's log index, at least 1
     * @param term the snapshot's term; the first election uses a higher one
     * @param voter the only member of the initial configuration
     */
    public static void create(
            DataDirectory directory, SnapshotOrigin origin, FrozenOffsets table, long index, long term, Endpoint voter)
            throws IOException {
        create(directory, new LogEnd.Place(index, term));
        SnapshotMeta meta = SnapshotMeta.newBuilder()
                .setLastIncludedIndex(index)
                .setLastIncludedTerm(term)
                .addPeers(voter.toString())
                .build();
        ObservedSnapshotStorage snapshots = new ObservedSnapshotStorage(
                directory.snapshots().toString(),
                null,
                new RaftOptions(),
                new FollowerReads(),
                new SnapshotBallast(directory));
        SnapshotWriter writer = snapshots.init(null) ? snapshots.create() : null;
        if (writer == null) {
            throw new IOException("cannot create a snapshot in " + directory.snapshots());
        }
        Path written = Path.of(writer.getPath());
        var unused = new OffsetSnapshotWriter().write(table, origin, written.resolve(DataDirectory.OFFSETS_FILE));
        if (!writer.addFile(DataDirectory.OFFSETS_FILE, SnapshotMark.of(table.summary())) || !writer.saveMeta(meta)) {
            throw new IOException("JRaft rejected the snapshot in " + written);
        }
        DurableFiles.syncDirectory(written);
        writer.close(); // renames the directory to its final name
        snapshots.shutdown();
        DurableFiles.syncDirectory(directory.snapshots());
    }
}
