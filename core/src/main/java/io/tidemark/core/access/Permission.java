package io.tidemark.core.access;

/**
 * An account's access level for the offsets of a topic and group. GET, COMMIT and ADMIN each include the lower levels
 * of access.
 */
public enum Permission {
    /** Denies all access, overriding the account's other entries. */
    DENY,
    /** Allows reading offsets. */
    GET,
    /** Allows committing offsets and releasing held positions, as a consumer does. */
    COMMIT,
    /**
     * Allows reset, delete and clone. If granted on all topics and groups, also allows membership changes and
     * leadership transfers.
     */
    ADMIN
}
