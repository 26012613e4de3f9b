package io.tidemark.broker.wire;

import java.util.HashMap;
import java.util.Map;

/** Adds up the messages that a failover would repeat, without Tidemark and with it. Not changed once it is part of a {@link Forecast}. */
public final class RepeatCount {
    /** If all consumers restart. */
    public long without;

    public long with;

    /** If consumers keep running. */
    public long runningWithout;

    public long runningWith;

    /** The groups' shares of {@link #without}. */
    final Map<String, Long> byGroup = new HashMap<>();

    /** Adds messages that the broker would write again, which every consumer gets. */
    public void addOwn(long repeats, boolean alsoWith) {
        add(true, repeats, alsoWith);
    }

    /** Adds messages that a group would read again. One that pops does so even if it keeps running. */
    public void add(String group, boolean pops, long repeats, boolean alsoWith) {
        if (repeats > 0) {
            byGroup.merge(group, repeats, Long::sum);
            add(pops, repeats, alsoWith);
        }
    }

    private void add(boolean alsoRunning, long repeats, boolean alsoWith) {
        without += repeats;
        with += alsoWith ? repeats : 0;
        runningWithout += alsoRunning ? repeats : 0;
        runningWith += alsoRunning && alsoWith ? repeats : 0;
    }
}
