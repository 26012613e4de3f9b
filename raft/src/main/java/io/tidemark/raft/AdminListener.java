package io.tidemark.raft;

/** Receives the result of an administrative request. */
public interface AdminListener {

    /** Reports that the request is complete or, if {@code done} is false, that it must be repeated to continue. */
    void completed(boolean done, String remark);

    /** Reports a failure. Nothing was changed, except that {@link FailureKind#OUTCOME_UNKNOWN} leaves this open. */
    void failed(StoreFailure failure);
}
