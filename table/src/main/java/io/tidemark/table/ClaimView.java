package io.tidemark.table;

import org.jspecify.annotations.Nullable;

/** Read access to a table's claims. */
public interface ClaimView {

    /** Returns a broker's claim, or null if it has none; "" is the default broker. */
    @Nullable
    Claim claim(String broker);

    /** Returns the number of claims. */
    int claimCount();
}
