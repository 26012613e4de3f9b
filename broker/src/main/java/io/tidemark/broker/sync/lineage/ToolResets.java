package io.tidemark.broker.sync.lineage;

import io.tidemark.broker.wire.Row;
import java.math.BigInteger;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The positions at which an admin tool's reset waits for its consumers, as the last field of a {@link Lineage} lists them. The nodes do not
 * hold such a position, so this list is how the next master learns of the reset. Immutable.
 */
public final class ToolResets {
    /*
     *     resets=ROW:QUEUES:OFFSETS,...
     *
     * ROW is the hash of a row's name, QUEUES has one bit for each queue id that waits, and OFFSETS is a digest of their targets. An item
     * counts only while Tidemark has exactly those offsets. A program that passes the lineage on without knowing the field, and moves one of
     * them, thus ends the item.
     */

    public static final ToolResets NONE = new ToolResets(Collections.emptyMap());

    private static final String FIELD = " resets=";
    private static final Pattern TEXT = Pattern.compile(FIELD + "((?:[0-9a-z]+:[0-9a-z]+:[0-9a-z]+,)++)");
    private static final int RADIX = Character.MAX_RADIX;
    private static final int DIGEST_BITS = 20;

    /** {@code QUEUES:OFFSETS} by {@code ROW}. The first have priority. */
    private final Map<String, String> items;

    private ToolResets(Map<String, String> items) {
        this.items = items;
    }

    public static ToolResets in(String lineage) {
        Matcher field = TEXT.matcher(lineage);
        if (!field.find()) {
            return NONE;
        }
        Map<String, String> items = new LinkedHashMap<>();
        for (String item : field.group(1).split(",", 0)) {
            items.put(item.substring(0, item.indexOf(':')), item.substring(item.indexOf(':') + 1));
        }
        return new ToolResets(items);
    }

    /** Returns the list in which a row waits at exactly these targets, by queue id. That row has priority. */
    public ToolResets with(String row, SortedMap<Integer, Long> targets) {
        Map<String, String> next = new LinkedHashMap<>();
        if (!targets.isEmpty()) {
            next.put(key(row), item(targets));
        }
        items.forEach((key, item) -> next.computeIfAbsent(key, other -> other.equals(key(row)) ? null : item));
        return new ToolResets(next);
    }

    /** Whether {@link #waitingIn} can find anything in a row. */
    public boolean mayHave(String row) {
        return !items.isEmpty() && items.containsKey(key(row));
    }

    /** Returns the targets that wait in one of Tidemark's rows, by queue id. */
    public SortedMap<Integer, Long> waitingIn(@Nullable Row stored) {
        SortedMap<Integer, Long> targets = new TreeMap<>();
        String item = stored == null || items.isEmpty() ? null : items.get(key(stored.key()));
        if (stored == null || item == null) {
            return targets;
        }
        BigInteger queues = new BigInteger(item.substring(0, item.indexOf(':')), RADIX);
        for (int i = 0; i < stored.size(); i++) {
            if (queues.testBit(stored.queueId(i))) {
                targets.put(stored.queueId(i), stored.offset(i));
            }
        }
        return item.equals(item(targets)) ? targets : new TreeMap<>();
    }

    /** Returns a lineage with this list in place of its own, as far as the list fits. */
    public String writeInto(String lineage) {
        StringBuilder text = new StringBuilder(TEXT.matcher(lineage).replaceFirst(""));
        String separator = FIELD;
        for (Map.Entry<String, String> each : items.entrySet()) {
            String item = separator + each.getKey() + ':' + each.getValue() + ',';
            if (text.length() + item.length() <= Lineage.LENGTH_MAX) {
                text.append(item);
                separator = "";
            }
        }
        return text.toString();
    }

    /** Returns the number of rows. */
    public int size() {
        return items.size();
    }

    private static String key(String row) {
        return Long.toString(Lineage.hash(row), RADIX);
    }

    private static String item(SortedMap<Integer, Long> targets) {
        BigInteger queues = BigInteger.ZERO;
        long digest = 0;
        for (Map.Entry<Integer, Long> target : targets.entrySet()) {
            queues = queues.setBit(target.getKey());
            digest = (digest + target.getValue()) * 0x9e3779b97f4a7c15L;
        }
        return queues.toString(RADIX) + ':' + Long.toString(digest >>> (Long.SIZE - DIGEST_BITS), RADIX);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ToolResets && ((ToolResets) other).items.equals(items);
    }

    @Override
    public int hashCode() {
        return items.hashCode();
    }
}
