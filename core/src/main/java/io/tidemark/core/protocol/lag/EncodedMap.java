package io.tidemark.core.protocol.lag;

import io.tidemark.core.protocol.BodyReader;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map whose entries stay encoded in a body, each as a name followed by a value, and are decoded at every
 * lookup. A node keeps each report for seconds. As objects, reports would be most of what its garbage collector copies.
 */
final class EncodedMap<V> extends AbstractMap<String, V> {

    /** Names that share a hash are in order too, so a sender cannot slow lookups down. */
    private static final Comparator<String> ORDER =
            Comparator.comparingInt(String::hashCode).thenComparing(Comparator.naturalOrder());

    private final byte[] bytes;
    private final Function<BodyReader, V> value;

    /** The place in the body and the name's hash code of each entry, in {@link #ORDER}. */
    private final int[] places;

    private final int[] hashes;

    /**
     * Indexes the next entries of a body. If a name is repeated, its last value counts.
     *
     * @param check takes a name, reads its value, and throws if either is malformed
     * @param value reads one value
     */
    EncodedMap(byte[] bytes, BodyReader in, int entries, Consumer<String> check, Function<BodyReader, V> value) {
        this.bytes = bytes;
        this.value = value;
        Map<String, Integer> sorted = new TreeMap<>(ORDER);
        for (int left = entries; left > 0; left--) {
            int place = in.position();
            String name = in.text();
            sorted.put(name, place);
            check.accept(name);
        }
        places = sorted.values().stream().mapToInt(Integer::intValue).toArray();
        hashes = sorted.keySet().stream().mapToInt(String::hashCode).toArray();
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        if (!(key instanceof String name)) {
            return null;
        }
        int low = 0;
        int high = places.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Integer.compare(name.hashCode(), hashes[middle]);
            if (order == 0) {
                BodyReader in = new BodyReader(bytes, places[middle]);
                order = name.compareTo(in.text());
                if (order == 0) {
                    return value.apply(in);
                }
            }
            if (order < 0) {
                high = middle - 1;
            } else {
                low = middle + 1;
            }
        }
        return null;
    }

    /** The inherited method would decode all entries, and {@link #getOrDefault} calls it for every missing name. */
    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return places.length;
    }

    /** Returns a view that decodes each entry when its iterator reaches it. */
    @Override
    public Set<Entry<String, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<String, V>> iterator() {
                return Arrays.stream(places).mapToObj(EncodedMap.this::entryAt).iterator();
            }

            @Override
            public int size() {
                return places.length;
            }
        };
    }

    private Entry<String, V> entryAt(int place) {
        BodyReader in = new BodyReader(bytes, place);
        return Map.entry(in.text(), value.apply(in));
    }
}
