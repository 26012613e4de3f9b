package io.tidemark.server.guard;

import java.util.BitSet;
import java.util.function.Supplier;

/**
 * Why an operator's change cannot take effect whole and exactly.
 *
 * @param reason builds the cause and the remedy, which can take too long for an event loop
 * @param mayPass whether a broker's next report or write could remove the cause
 * @param lacking the indexes of the invalid targets, if the change could do without them
 */
public record ChangeObjection(Supplier<String> reason, boolean mayPass, BitSet lacking) {

    ChangeObjection(Supplier<String> reason, boolean mayPass) {
        this(reason, mayPass, new BitSet());
    }
}
