package io.tidemark.raft;

import io.tidemark.table.command.Rejection;

/**
 * The reason why a request failed.
 *
 * @param remark a human-readable message: what failed, with which values, and what to do
 */
public record StoreFailure(FailureKind kind, String remark) {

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
