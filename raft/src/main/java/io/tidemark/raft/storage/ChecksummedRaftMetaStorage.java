package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.raft.start.StartFault;
import io.tidemark.raft.start.StoreStartException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the term and vote, and fsyncs every change. A missing or corrupt file prevents the start, because a node that
 * forgot its vote could vote twice. JRaft calls this class under the node's lock.
 */
final class ChecksummedRaftMetaStorage implements RaftMetaStorage {

    private static final Logger LOG = LoggerFactory.getLogger(ChecksummedRaftMetaStorage.class);

    private final DataDirectory directory;
    private final RaftMetaFile file;
    private final StartFault fault;

    private @Nullable NodeImpl node;

    /**
     * Set permanently after a failed write. JRaft only logs a failure to write a new term, and then writes its vote for
     * that term. That second write must fail too. Otherwise the file would pair the new vote with the old term, and the
     * node could vote twice in the new term.
     */
    private boolean failed;

    /** The file's content. Unchanged after a failed write, so that the node never acts on state that is not durable. */
    private RaftMetaFile.@Nullable Promise promise;

    ChecksummedRaftMetaStorage(DataDirectory directory, StartFault fault) {
        this.directory = directory;
        this.file = new RaftMetaFile(directory);
        this.fault = fault;
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
        node = options.getNode();
        try {
            promise = StorageInspection.readPromise(directory);
            settle();
            return true;
        } catch (StoreStartException e) {
            fault.report(e);
            LOG.error("the node cannot start: {}", e.getMessage());
            return false;
        }
    }

    private void settle() throws DirectoryFailedException {
        try {
            file.settle();
        } catch (IOException e) {
            throw new DirectoryFailedException("write", directory.raftMetaFile(), e);
        }
    }

    @Override
    public boolean setTerm(long term) {
        return write(new RaftMetaFile.Promise(term, promise().votedFor()));
    }

    @Override
    public long getTerm() {
        return promise().term();
    }

    @Override
    public boolean setVotedFor(PeerId peer) {
        return write(new RaftMetaFile.Promise(promise().term(), peer.copy()));
    }

    @Override
    public PeerId getVotedFor() {
        return promise().votedFor();
    }

    @Override
    public boolean setTermAndVotedFor(long term, PeerId peer) {
        return write(new RaftMetaFile.Promise(term, peer.copy()));
    }

    @Override
    public void shutdown() {
        // Every change is already on disk.
    }

    private boolean write(RaftMetaFile.Promise next) {
        if (failed) {
            return false;
        }
        try {
            file.write(next);
            promise = next;
            return true;
        } catch (IOException e) {
            failed = true;
            LOG.error(
                    "cannot write term={} votedFor={} file={}",
                    next.term(),
                    next.votedFor(),
                    directory.raftMetaFile(),
                    e);
            if (node != null) {
                node.onError(new RaftException(
                        ErrorType.ERROR_TYPE_META, RaftError.EIO, "cannot write %s: %s", directory.raftMetaFile(), e));
            }
            return false;
        }
    }

    private RaftMetaFile.Promise promise() {
        if (promise == null) {
            throw new IllegalStateException("used before init, file=" + directory.raftMetaFile());
        }
        return promise;
    }
}
