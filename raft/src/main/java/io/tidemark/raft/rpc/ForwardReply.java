package io.tidemark.raft.rpc;

/** The leader's response to a forwarded batch. */
public final class ForwardReply {

    private static final int APPLIED = 0;
    private static final int RETURNED = 1;
    private static final int STALE_EPOCH = 2;
    private static final int REFUSED = 3;
    private static final int REFUSED_IN_PART = 4;

    private int kind;
    private long number;
    private int changed;
    private String failureKind = "";
    private String remark = "";

    /** For {@link MessageSerializer}. */
    ForwardReply() {}

    private ForwardReply(int kind, long number, int changed, String failureKind, String remark) {
        this.kind = kind;
        this.number = number;
        this.changed = changed;
        this.failureKind = failureKind;
        this.remark = remark;
    }

    /** The batch was applied at {@code revision} and changed {@code changed} positions. */
    public static ForwardReply applied(long revision, int changed) {
        return new ForwardReply(APPLIED, revision, changed, "", "");
    }

    /** The batch was not proposed, and may be retried in its original order. */
    public static ForwardReply returned(String remark) {
        return new ForwardReply(RETURNED, 0, 0, "", remark);
    }

    /** The batch was not proposed, because the leader has seen the higher epoch {@code latest} from this sender. */
    public static ForwardReply staleEpoch(long latest) {
        return new ForwardReply(STALE_EPOCH, latest, 0, "", "");
    }

    /** The batch was permanently rejected or its outcome is unknown, depending on the failure kind. */
    public static ForwardReply rejected(String failureKind, String remark) {
        return new ForwardReply(REFUSED, 0, 0, failureKind, remark);
    }

    /** The batch was rejected because of some of its positions. Its other commits may be retried. */
    public static ForwardReply rejectedInPart(String failureKind, String remark) {
        return new ForwardReply(REFUSED_IN_PART, 0, 0, failureKind, remark);
    }

    public boolean isApplied() {
        return kind == APPLIED;
    }

    public boolean isReturned() {
        return kind == RETURNED;
    }

    public boolean isStaleEpoch() {
        return kind == STALE_EPOCH;
    }

    public boolean isRejectedInPart() {
        return kind == REFUSED_IN_PART;
    }

    /** Returns the log index of an applied batch, or the latest epoch in a stale-epoch response. */
    public long number() {
        return number;
    }

    /** Returns the number of positions that the applied entry changed. */
    public int changed() {
        return changed;
    }

    public String failureKind() {
        return failureKind;
    }

    public String remark() {
        return remark;
    }
}
