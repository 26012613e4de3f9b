package io.tidemark.raft.admin;

import io.tidemark.raft.AdminListener;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;

/**
 * The result of one step of an administrative request.
 *
 * @param remark a human-readable message: what was done, or why it failed and what to do
 */
record AdminResult(Ending ending, String remark) {

    /** The state of the whole request after the step. */
    enum Ending {
        /** The request is complete. */
        DONE,
        /** The request is incomplete or must wait. Repeating it continues it. */
        ASK_AGAIN,
        /** The request was rejected; nothing was changed. */
        REJECTED,
        /** The step may or may not have taken effect. */
        UNKNOWN
    }

    static AdminResult done(String remark) {
        return new AdminResult(Ending.DONE, remark);
    }

    static AdminResult askAgain(String remark) {
        return new AdminResult(Ending.ASK_AGAIN, remark);
    }

    static AdminResult rejected(String remark) {
        return new AdminResult(Ending.REJECTED, remark);
    }

    static AdminResult unknown(String remark) {
        return new AdminResult(Ending.UNKNOWN, remark + "; check the member list and try again");
    }

    void report(AdminListener listener) {
        switch (ending) {
            case DONE -> listener.completed(true, remark);
            case ASK_AGAIN -> listener.completed(false, remark);
            case REJECTED -> listener.failed(new StoreFailure(FailureKind.REFUSED, remark));
            case UNKNOWN -> listener.failed(new StoreFailure(FailureKind.OUTCOME_UNKNOWN, remark));
        }
    }
}
