package io.tidemark.scenarios.run;

import io.tidemark.scenarios.traffic.Tally;
import java.util.OptionalInt;

/**
 * One line of the results table: the same events with a stock broker and with the plug-in.
 *
 * @param factor the target: stock has at least this many times the plug-in's duplicates; empty if there is no target
 */
public record Comparison(String label, Tally stock, Tally plugin, OptionalInt factor) {

    public boolean meetsRatio() {
        return factor.isEmpty() || (long) plugin.duplicates() * factor.getAsInt() <= stock.duplicates();
    }
}
