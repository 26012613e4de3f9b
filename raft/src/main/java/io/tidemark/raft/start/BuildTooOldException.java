package io.tidemark.raft.start;

import io.tidemark.core.offset.FormatLevel;

/** The cluster is at a format level that this build does not support. */
public final class BuildTooOldException extends StoreStartException {

    private static final long serialVersionUID = 1L;

    public BuildTooOldException(String clusterId, int formatLevel) {
        super("clusterId=" + clusterId + " is at format level " + formatLevel
                + ", but this build supports levels up to " + FormatLevel.NEWEST
                + ". Install the release that the other nodes run.");
    }
}
