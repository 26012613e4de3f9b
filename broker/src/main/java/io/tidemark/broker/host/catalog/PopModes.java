package io.tidemark.broker.host.catalog;

import io.tidemark.broker.host.release.Symbol;
import java.util.Map;

/** The rows that {@code mqadmin setConsumeMode} has set to POP. */
final class PopModes {
    private PopModes() {}

    /** Returns the lineage's {@code modes} for RocketMQ's table of modes by topic and group. */
    static long digest(Map<?, ?> modes) {
        long sum = 0;
        for (Map.Entry<?, ?> topic : modes.entrySet()) {
            for (Map.Entry<?, ?> group : ((Map<?, ?>) topic.getValue()).entrySet()) {
                if (String.valueOf(Symbol.CONSUME_MODE.call(group.getValue())).equals("POP")) {
                    sum += 1
                            + Integer.toUnsignedLong(31 * topic.getKey().hashCode()
                                    + group.getKey().hashCode());
                }
            }
        }
        return sum;
    }
}
