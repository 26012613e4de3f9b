package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.entity.PeerId;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** The file that stores a node's current term and vote. */
final class RaftMetaFile {

    /**
     * A term and the node's vote in it.
     *
     * @param votedFor the empty peer if the node has not voted in this term
     */
    record Promise(long term, PeerId votedFor) {

        static final Promise NONE = new Promise(0, PeerId.emptyPeer());

        /** Avoids {@code equals}, whose first call on a record would slow a node's start. */
        boolean isNone() {
            return term == NONE.term && votedFor.equals(NONE.votedFor);
        }
    }

    private final TwoBlockFile file;

    RaftMetaFile(DataDirectory directory) {
        this.file = new TwoBlockFile(directory.raftMetaFile(), "raft-meta");
    }

    /** As {@link TwoBlockFile#read}. */
    Promise read() throws IOException {
        Map<String, String> fields = file.read();
        PeerId votedFor = new PeerId();
        if (!votedFor.parse(fields.getOrDefault("votedFor", ""))) {
            throw new CorruptFileException(file.path(), "votedFor is not a peer");
        }
        try {
            return new Promise(Long.parseLong(fields.getOrDefault("term", "")), votedFor);
        } catch (NumberFormatException e) {
            throw new CorruptFileException(file.path(), "term is not a number");
        }
    }

    /** As {@link TwoBlockFile#settle}. */
    void settle() throws IOException {
        file.settle();
    }

    void write(Promise promise) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("term", Long.toString(promise.term()));
        fields.put("votedFor", promise.votedFor().toString());
        file.write(fields);
    }
}
