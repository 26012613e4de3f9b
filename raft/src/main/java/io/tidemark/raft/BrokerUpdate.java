package io.tidemark.raft;

import io.tidemark.table.BrokerChanges;
import io.tidemark.table.Claim;
import java.util.Optional;

/**
 * What any entry has changed for a broker since a revision. All parts were read at one revision.
 *
 * @param claim the current claim
 * @param claimChanged whether the claim was created, written under or removed
 * @param changes the whole content of each changed row; no rows if the client must list all rows
 */
public record BrokerUpdate(Optional<Claim> claim, boolean claimChanged, BrokerChanges changes) {

    /** Returns whether there is nothing to report. */
    public boolean isEmpty() {
        return !claimChanged && changes.isEmpty();
    }
}
