package io.tidemark.table;

import java.util.List;

/** A claim and its unseen changes at one revision. Immutable. */
public final class FrozenClaim {

    private final Claim claim;
    private final UnseenChanges unseen;

    FrozenClaim(Claim claim, UnseenChanges unseen) {
        this.claim = claim;
        this.unseen = unseen;
    }

    public Claim claim() {
        return claim;
    }

    /** Returns the unseen changes, ordered by row key and queue id. */
    public List<UnseenChange> unseenChanges() {
        return unseen.list();
    }

    /** Computes the contribution to the {@linkplain TableHash table hash} from the content, to detect corruption. */
    public long computeHash() {
        long hash = TableHash.claimHash(claim);
        for (UnseenChange change : unseenChanges()) {
            hash += TableHash.unseenHash(TableHash.rowHash(change.row()), change.queueId(), change.revision());
        }
        return hash;
    }
}
