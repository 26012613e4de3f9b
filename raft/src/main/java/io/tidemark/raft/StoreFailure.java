package io.tidemark.raft;

import io.tidemark.core.command.Rejection;
import io.tidemark.core.offset.FormatLevel;

/**
 * The reason why a request failed.
 *
 * @param remark a human-readable message: what failed, with which values, and what to do
 */
public record StoreFailure(FailureKind kind, String remark) {

    /** Returns the rejection of a broker request in a cluster whose level is below {@link FormatLevel#CLAIMS}. */
    public static StoreFailure claimsUnsupported(int formatLevel) {
        return formatLevelTooLow("the broker plug-in", FormatLevel.CLAIMS, formatLevel);
    }

    /** Returns the rejection of a request that needs one of the features that the level {@code needed} adds. */
    public static StoreFailure unsupported(int needed, int formatLevel) {
        return switch (needed) {
            case FormatLevel.EXTENDED_NAMES ->
                formatLevelTooLow(
                        "a topic with '+' or '.', a retry topic above 255 characters or a group above 120",
                        needed,
                        formatLevel);
            case FormatLevel.CLAIMS -> claimsUnsupported(formatLevel);
            case FormatLevel.LINEAGE -> formatLevelTooLow("a broker's notice", needed, formatLevel);
            default ->
                formatLevelTooLow(
                        "a request for history, undo, bookmarks, group claims or conditional commits",
                        needed,
                        formatLevel);
        };
    }

    /** Returns the rejection of a request because {@code feature} needs a higher format level than the cluster's. */
    public static StoreFailure formatLevelTooLow(String feature, int needed, int formatLevel) {
        return new StoreFailure(
                FailureKind.REFUSED,
                feature + " needs format level " + needed + ", but the cluster is at level " + formatLevel
                        + "; upgrade every node, then run: tidemark cluster upgrade --execute");
    }

    /** Returns the failure of a command that the state machine rejected. */
    public static StoreFailure of(Rejection rejection) {
        FailureKind kind = switch (rejection.kind()) {
            case FENCED -> FailureKind.FENCED;
            case NO_SPACE -> FailureKind.NO_SPACE;
            case HELD -> FailureKind.HELD;
            case CONDITION_FAILED -> FailureKind.CONDITION_FAILED;
            case REFUSED -> FailureKind.REFUSED;
        };
        return new StoreFailure(kind, rejection.remark());
    }
}
