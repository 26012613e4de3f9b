package io.tidemark.history;

import io.tidemark.table.ChangeKind;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Narrows the events of a {@link HistoryRange}.
 *
 * @param search a substring that group names must contain, ignoring case; "" matches all groups
 * @param kind the only kind to include, or null for all
 * @param deletions whether to include only the groups that have no position now, each with the event that removed its
 *     last positions. The events then list no changes
 * @param readable what the reader may see
 */
public record EventFilter(String search, @Nullable ChangeKind kind, boolean deletions, Scope readable) {

    /** Includes every event. */
    public static final EventFilter NONE = new EventFilter("", null, false, Scope.ALL);

    public EventFilter {
        search = search.toLowerCase(Locale.ROOT);
    }

    /** A reader's permissions. Called on a history thread, so it must not block. */
    @FunctionalInterface
    public interface Scope {
        Scope ALL = (topic, group) -> true;

        /** Returns whether the reader may see a topic of a group; "" means every topic or every group. */
        boolean includes(String topic, String group);
    }

    /** Returns whether the search matches a group's name. */
    public boolean matches(String group) {
        return group.toLowerCase(Locale.ROOT).contains(search);
    }

    /** Returns whether events of this kind are included. */
    public boolean matches(ChangeKind other) {
        return kind == null || kind == other;
    }
}
