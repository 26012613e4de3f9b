package io.tidemark.table;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All group claims of a table. Not thread-safe: {@link OffsetTable} does the locking. Every fenced commit changes a
 * claim, so the claims are split into shards, and a change after a freeze copies only one shard.
 */
final class GroupClaimDirectory {

    private static final int SHARDS = 256;

    /** Estimated size of a claim, excluding the characters of its texts: a map entry, a key and three strings. */
    private static final int CLAIM_HEAP_BYTES = 256;

    private final List<NavigableMap<Key, GroupClaim>> shards =
            new ArrayList<>(Collections.nCopies(SHARDS, Collections.emptyNavigableMap()));

    /** The shards that no frozen view shares. */
    private final BitSet own = new BitSet(SHARDS);

    private final Map<String, Integer> countByGroup = new HashMap<>();

    private int count;
    private long hash;
    private long heapBytes;

    private record Key(String group, String scope) implements Comparable<Key> {

        @Override
        public int compareTo(Key other) {
            int order = group.compareTo(other.group);
            return order != 0 ? order : scope.compareTo(other.scope);
        }

        int shard() {
            return Math.floorMod(hashCode(), SHARDS);
        }
    }

    /** The claims at one revision. Immutable. */
    static final class Frozen {

        private final List<NavigableMap<Key, GroupClaim>> shards;

        private Frozen(List<NavigableMap<Key, GroupClaim>> shards) {
            this.shards = shards;
        }

        /** Returns all claims, ordered by group and scope. */
        List<GroupClaim> list() {
            return shards.stream()
                    .flatMap(shard -> shard.entrySet().stream())
                    .sorted(Map.Entry.comparingByKey())
                    .map(Map.Entry::getValue)
                    .toList();
        }
    }

    int count() {
        return count;
    }

    int count(String group) {
        return countByGroup.getOrDefault(group, 0);
    }

    /** Returns the claims' contribution to the {@linkplain TableHash table hash}. */
    long hash() {
        return hash;
    }

    /** Returns the estimated heap usage, in bytes. */
    long heapBytes() {
        return heapBytes;
    }

    @Nullable
    GroupClaim find(String group, String scope) {
        Key key = new Key(group, scope);
        return shards.get(key.shard()).get(key);
    }

    void put(GroupClaim claim) {
        Key key = new Key(claim.group(), claim.scope());
        account(writable(key.shard()).put(key, claim), -1);
        account(claim, 1);
    }

    void remove(String group, String scope) {
        Key key = new Key(group, scope);
        account(writable(key.shard()).remove(key), -1);
    }

    /** Removes a group's claims of every scope. */
    void removeGroup(String group) {
        Key first = new Key(group, "");
        for (int shard = 0; shard < SHARDS; shard++) {
            for (Key key = shards.get(shard).ceilingKey(first);
                    key != null && key.group().equals(group);
                    key = shards.get(shard).ceilingKey(first)) {
                account(writable(shard).remove(key), -1);
            }
        }
    }

    Frozen freeze() {
        own.clear();
        return new Frozen(count == 0 ? List.of() : List.copyOf(shards));
    }

    private NavigableMap<Key, GroupClaim> writable(int shard) {
        if (!own.get(shard)) {
            shards.set(shard, new TreeMap<>(shards.get(shard)));
            own.set(shard);
        }
        return shards.get(shard);
    }

    /** Adds a claim to the totals ({@code sign} 1), or subtracts it ({@code sign} -1). */
    private void account(@Nullable GroupClaim claim, int sign) {
        if (claim != null) {
            long characters = (long) claim.group().length()
                    + claim.scope().length()
                    + claim.owner().length();
            count += sign;
            countByGroup.merge(claim.group(), sign, (present, added) -> present + added == 0 ? null : present + added);
            hash += sign * TableHash.groupClaimHash(claim);
            heapBytes += sign * (CLAIM_HEAP_BYTES + characters);
        }
    }
}
