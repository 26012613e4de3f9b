package io.tidemark.server.guard;

import java.util.BitSet;
import java.util.function.Supplier;

/**
 * Why an operator's change cannot take effect.
 *
 * @param reason builds the cause and the remedy, which can take too long for an event loop
 * @param mayPass whether a broker's next report or write, or a connection's end, could remove the cause
 * @param lacking the indexes of the targets whose broker, topic, queue or group the site lacks
 */
public record ChangeObjection(Supplier<String> reason, boolean mayPass, BitSet lacking) {

    ChangeObjection(Supplier<String> reason, boolean mayPass) {
        this(reason, mayPass, new BitSet());
    }
}
