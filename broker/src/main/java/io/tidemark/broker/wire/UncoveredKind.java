package io.tidemark.broker.wire;

import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** A kind of progress that a member has, and that Tidemark does not protect. Immutable. */
public final class UncoveredKind {
    public final String kind;
    public final String description;
    public final String remedy;

    /** All groups that are known to have it. */
    public final SortedSet<String> groups;

    /** At most how many messages it would repeat now, or {@link Forecast#NO_FIGURE}. */
    public final long repeats;

    public UncoveredKind(String kind, String description, String remedy, Set<String> groups, long repeats) {
        this.kind = kind;
        this.description = description;
        this.remedy = remedy;
        this.groups = Collections.unmodifiableSortedSet(new TreeSet<>(groups));
        this.repeats = repeats;
    }
}
