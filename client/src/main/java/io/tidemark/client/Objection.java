package io.tidemark.client;

import io.tidemark.core.offset.PositionKey;
import java.util.List;

/**
 * Why the nodes would reject an operator's change. See {@link Operation#check}.
 *
 * @param reason the cause and the remedy
 * @param lacking the invalid positions, such as those whose topic the site lacks; empty if the cause concerns the whole change
 */
public record Objection(String reason, List<PositionKey> lacking) {

    public Objection {
        lacking = List.copyOf(lacking);
    }
}
