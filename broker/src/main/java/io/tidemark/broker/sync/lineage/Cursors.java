package io.tidemark.broker.sync.lineage;

import io.tidemark.broker.sync.port.Cursor;
import io.tidemark.broker.sync.port.OwnService;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** How far each {@link OwnService} has come. Immutable. */
public final class Cursors {
    public static final Cursors NONE = new Cursors(Collections.emptyMap());

    /** By the service's name. A service that has done nothing is left out. */
    public final SortedMap<String, Cursor> byName;

    public Cursors(Map<String, Cursor> cursors) {
        SortedMap<String, Cursor> begun = new TreeMap<>(cursors);
        begun.values().removeIf(Cursor.START::covers);
        byName = Collections.unmodifiableSortedMap(begun);
    }

    public static Cursors of(List<OwnService> services, Function<OwnService, Cursor> cursor) {
        Map<String, Cursor> cursors = new HashMap<>();
        services.forEach(service -> cursors.put(service.name(), cursor.apply(service)));
        return new Cursors(cursors);
    }

    public Cursor get(OwnService service) {
        return byName.getOrDefault(service.name(), Cursor.START);
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    /** Returns those of these cursors that the others do not cover. */
    public Cursors aheadOf(Cursors others) {
        Map<String, Cursor> ahead = new HashMap<>(byName);
        others.byName.forEach(
                (name, other) -> ahead.computeIfPresent(name, (key, own) -> other.covers(own) ? null : own));
        return new Cursors(ahead);
    }

    /** Returns these cursors, with the others in place of those that do not cover them. Never mixes the numbers of two cursors. */
    public Cursors advancedTo(Cursors others) {
        Map<String, Cursor> later = new HashMap<>(byName);
        later.putAll(others.aheadOf(this).byName);
        return new Cursors(later);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Cursors && ((Cursors) other).byName.equals(byName);
    }

    @Override
    public int hashCode() {
        return byName.hashCode();
    }
}
