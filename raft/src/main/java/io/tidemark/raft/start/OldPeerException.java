package io.tidemark.raft.start;

import io.tidemark.core.version.Releases;

/** Another node runs a release beside which this build cannot run. */
public final class OldPeerException extends StoreStartException {

    private static final long serialVersionUID = 1L;

    public OldPeerException(String nodeId) {
        super(Releases.nodeTooOld("node=" + nodeId) + ".");
    }
}
