package io.tidemark.table.snapshot;

/**
 * The cluster and node that wrote a snapshot. For an installed snapshot, the node is the leader that sent it.
 *
 * @param clusterId the cluster's UUID
 * @param nodeId the node's name, or a marker for an export
 */
public record SnapshotOrigin(String clusterId, String nodeId) {

    private static final String EXPORT = "export";

    /** Marks a partial export. Not a valid node name. */
    private static final String EXPORT_OF_A_PART = "export of a part";

    /**
     * Returns the origin of an export.
     *
     * @param whole whether all positions of the cluster were exported
     */
    public static SnapshotOrigin export(String clusterId, boolean whole) {
        return new SnapshotOrigin(clusterId, whole ? EXPORT : EXPORT_OF_A_PART);
    }

    /** Returns whether the file is an export, and not a backup or a node's own. */
    public boolean isExport() {
        return nodeId.equals(EXPORT) || isOfAPart();
    }

    /** Returns whether this is a partial export, which may omit some of the cluster's positions. */
    public boolean isOfAPart() {
        return nodeId.equals(EXPORT_OF_A_PART);
    }
}
