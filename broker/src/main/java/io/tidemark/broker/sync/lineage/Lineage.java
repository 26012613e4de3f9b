package io.tidemark.broker.sync.lineage;

import io.tidemark.broker.sync.port.Cursor;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringTokenizer;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a master stores with its offsets in Tidemark: the log that they refer to, and the tables that they descend from.
 * Tidemark keeps it as text. Immutable.
 */
public final class Lineage {
    /*
     * A lineage is one line. Numbers are in base 36, each list item ends with a comma, and a reader ignores further fields.
     *
     *     1 cluster=NAME store=ID:SAVES seen=REVISION pop=0|1 log=POSITION:DIGEST,... table=BRANCH:MARK,... delay=LEVEL:OFFSET,... stamps=BUCKET:STAMP,... deleted=POSITION own=NAME:NUMBER:NUMBER,... modes=DIGEST polls=1 topics=POSITION,HASH:POSITION,... rejected=HASH,...
     *
     * seen is the revision of the last reset that the offsets include, and pop is 1 if they depend on the master's local POP records. log
     * is empty while Tidemark has offsets of two logs or of a deleted topic, and table while it has offsets of two unrelated tables.
     * deleted is the end of the log when a topic was last deleted, if one was. delay is optional, and has as many levels as fit in 1,024
     * characters. own has the cursors that fit after all other fields. stamps follows delay if it still fits. Each of its items holds up
     * to the next item's bucket, and the stamp 0 agrees with none. A row's bucket is the top five bits of the 32-bit product of its name's
     * String.hashCode and 0x9e3779b9.
     *
     * modes is present if any row is set to POP. Each such row adds 1 and the unsigned 32 bits of 31 * topic.hashCode() +
     * group.hashCode(). polls=1 says that the master ends its long polls when it is deposed.
     *
     * topics and rejected are present only if they fit, and a HASH is the unsigned String.hashCode of a name. topics has the last position
     * at which any topic may have been deleted, and then up to eight later deletions. Without it, deleted counts for every topic. A slave
     * passes on no commit that passes a message from before the deletion of its topic, because the slave can still have that topic's old
     * queues. tidemark.started has no names, so a store's earlier deletions count for every topic unless that store wrote the lineage,
     * with a checkpoint beyond them.
     *
     * rejected lists the groups with positions that Tidemark has rejected, if there are at most nine. A successor does not take the
     * absence of their rows for a delete. Without the field, that holds for all groups while the claim has skipped.
     *
     * ToolResets adds a last field to the text.
     */

    static final int LENGTH_MAX = 1_024;
    private static final int VERSIONS_MAX = 6;
    private static final int CLUSTER_LENGTH_MAX = 127;
    private static final int RADIX = Character.MAX_RADIX;
    private static final String NUMBER = "-?[0-9a-z]{1,12}";
    private static final String PAIRS = "((?:" + NUMBER + ":" + NUMBER + ",){0,16})";
    private static final Pattern TEXT = Pattern.compile("1 cluster=(\\S*) store=(" + NUMBER + "):(" + NUMBER
            + ") seen=(" + NUMBER + ") pop=([01]) log=" + PAIRS + " table=" + PAIRS + "(?: delay=((?:[0-9a-z]{1,4}:"
            + NUMBER + ",)*+))?" + "(?: stamps=((?:[0-9a-v]:" + NUMBER + ",){0,32}))?(?: deleted=(" + NUMBER
            + "))?(?: own=((?:[0-9a-z]{1,8}:" + NUMBER + ":" + NUMBER + ",)*+))?(?: modes=(" + NUMBER
            + "))?( polls=1)?(?: topics=(" + NUMBER + ")," + PAIRS + ")?(?: rejected=((?:" + NUMBER
            + ",){1,16}))?(?: .*)?");

    /** Proves nothing. Stands for text that this plug-in cannot read. */
    public static final Lineage EMPTY = parse("1 cluster= store=0:0 seen=0 pop=0 log= table=");

    /** The {@code brokerClusterName}, as {@link #clusterName} writes it. */
    public final String cluster;
    /** The {@linkplain StoreRecord#id id} of the master's store. */
    public final long store;
    /** See {@link StoreRecord#saves}. */
    final long saves;
    /** See {@link TableState#appliedRevision}. */
    public final long appliedRevision;
    /** Whether the offsets also depend on POP records that only the master's store has. */
    public final boolean localPopRecords;
    /** The prefix of the log that the offsets depend on, and then shorter ones. Empty if the log is unknown. */
    public final List<Checkpoint> checkpoints;
    /** The version of the offsets, and then the last version of each earlier branch that they include. */
    public final List<Version> versions;

    /** The delayed messages whose copies the first checkpoint covers. The text has the lowest levels, as many as fit. */
    public final DelayOffsets delays;

    /** Likewise for the broker's other services. The text has those that fit after all other fields. */
    public final Cursors cursors;

    /** The text has them only if they fit after the delay offsets. */
    public final Stamps stamps;
    /** The end of the log when a master last deleted a topic, or 0. */
    public final long topicDeletedPosition;

    /** The text tells the topics apart only if they fit after all earlier fields. */
    public final DeletedTopics deletedTopics;

    /** The hashes of all groups with a position that Tidemark has rejected. Empty if they are unknown, or do not fit in the text. */
    private final List<Long> rejectedGroups;

    /** The master's {@code Catalog.popModes}. */
    public final long popModes;

    /** Whether the master ends its long polls when it is deposed. */
    public final boolean endsPolls;

    public Lineage(
            String cluster,
            long store,
            long saves,
            long appliedRevision,
            boolean localPopRecords,
            List<Checkpoint> checkpoints,
            List<Version> versions,
            OwnProgress progress,
            Stamps stamps,
            DeletedTopics deletedTopics,
            long popModes,
            boolean endsPolls,
            List<Long> rejectedGroups) {
        this.rejectedGroups = rejectedGroups;
        this.deletedTopics = deletedTopics;
        this.endsPolls = endsPolls;
        this.popModes = popModes;
        this.topicDeletedPosition = deletedTopics.last();
        this.stamps = stamps;
        this.delays = progress.delays;
        this.cursors = progress.cursors;
        this.cluster = cluster;
        this.store = store;
        this.saves = saves;
        this.appliedRevision = appliedRevision;
        this.localPopRecords = localPopRecords;
        this.checkpoints = checkpoints;
        this.versions = versions.subList(0, Math.min(versions.size(), VERSIONS_MAX));
    }

    public Lineage with(List<Checkpoint> prefixes, List<Version> ancestry) {
        OwnProgress progress = new OwnProgress(delays, cursors);
        return new Lineage(
                cluster,
                store,
                saves,
                appliedRevision,
                localPopRecords,
                prefixes,
                ancestry,
                progress,
                stamps,
                deletedTopics,
                popModes,
                endsPolls,
                rejectedGroups);
    }

    /** Returns the number that stands for the name of a topic or group. */
    public static long hash(String name) {
        return Integer.toUnsignedLong(name.hashCode());
    }

    /** Whether a group may be among those with rejected positions, if there are any. */
    public boolean mayHaveRejected(String group) {
        return rejectedGroups.isEmpty() || rejectedGroups.contains(hash(group));
    }

    /** Returns a cluster's name in printable ASCII without blanks. */
    public static String clusterName(String name) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < name.length() && text.length() < CLUSTER_LENGTH_MAX; i++) {
            char c = name.charAt(i);
            text.append(c > ' ' && c <= '~' ? String.valueOf(c) : "%" + Integer.toHexString(c));
        }
        return text.toString();
    }

    public static Lineage parse(String text) {
        Matcher fields = TEXT.matcher(text);
        if (!fields.matches()) {
            return EMPTY;
        }
        Map<Integer, Long> delays = new HashMap<>();
        if (fields.group(8) != null) {
            pairs(fields.group(8), AbstractMap.SimpleEntry::new)
                    .forEach(level -> delays.put(level.getKey().intValue(), level.getValue()));
        }
        return new Lineage(
                // The plug-in of 0.3.0 kept the blanks after the value in broker.conf.
                fields.group(1).endsWith("%20") ? fields.group(1).replaceFirst("(%20)+$", "") : fields.group(1),
                Long.parseLong(fields.group(2), RADIX),
                Long.parseLong(fields.group(3), RADIX),
                Long.parseLong(fields.group(4), RADIX),
                fields.group(5).equals("1"),
                pairs(fields.group(6), Checkpoint::new),
                pairs(fields.group(7), Version::new),
                new OwnProgress(
                        new DelayOffsets(delays),
                        fields.group(11) == null ? Cursors.NONE : parseCursors(fields.group(11))),
                fields.group(9) == null ? Stamps.NONE : parseStamps(fields.group(9)),
                parseDeletions(fields),
                fields.group(12) == null ? 0 : Long.parseLong(fields.group(12), RADIX),
                fields.group(13) != null,
                fields.group(16) == null
                        ? Collections.emptyList()
                        : Arrays.stream(fields.group(16).split(","))
                                .map(hash -> Long.valueOf(hash, RADIX))
                                .collect(Collectors.toList()));
    }

    private static DeletedTopics parseDeletions(Matcher fields) {
        if (fields.group(14) == null) {
            return DeletedTopics.anyUpTo(fields.group(10) == null ? 0 : Long.parseLong(fields.group(10), RADIX));
        }
        Map<Long, Long> named = new HashMap<>();
        pairs(fields.group(15), AbstractMap.SimpleEntry::new)
                .forEach(each -> named.put(each.getKey(), each.getValue()));
        return new DeletedTopics(Long.parseLong(fields.group(14), RADIX), named);
    }

    private static Cursors parseCursors(String text) {
        Map<String, Cursor> cursors = new HashMap<>();
        for (StringTokenizer parts = new StringTokenizer(text, ":,"); parts.hasMoreTokens(); ) {
            cursors.put(
                    parts.nextToken(),
                    new Cursor(Long.parseLong(parts.nextToken(), RADIX), Long.parseLong(parts.nextToken(), RADIX)));
        }
        return new Cursors(cursors);
    }

    private static Stamps parseStamps(String text) {
        long[] stamps = new long[Stamps.BUCKETS];
        pairs(text, AbstractMap.SimpleEntry::new)
                .forEach(run -> Arrays.fill(stamps, run.getKey().intValue(), stamps.length, run.getValue()));
        return new Stamps(bucket -> stamps[bucket]);
    }

    private static <T> List<T> pairs(String text, BiFunction<Long, Long, T> pair) {
        List<T> pairs = new ArrayList<>();
        for (StringTokenizer numbers = new StringTokenizer(text, ":,"); numbers.hasMoreTokens(); ) {
            pairs.add(pair.apply(Long.valueOf(numbers.nextToken(), RADIX), Long.valueOf(numbers.nextToken(), RADIX)));
        }
        return pairs;
    }

    public String format() {
        StringBuilder text = new StringBuilder(256).append("1 cluster=").append(cluster);
        appendPair(text.append(" store="), store, saves);
        text.append(" seen=").append(Long.toString(appliedRevision, RADIX));
        text.append(" pop=").append(localPopRecords ? 1 : 0).append(" log=");
        checkpoints.forEach(
                prefix -> appendPair(text, prefix.position, prefix.digest).append(','));
        text.append(" table=");
        versions.forEach(
                version -> appendPair(text, version.branch, version.mark).append(','));
        String deleted = topicDeletedPosition == 0 ? "" : " deleted=" + Long.toString(topicDeletedPosition, RADIX);
        // Earlier releases read no field after one that they do not know, so newer fields come later.
        String last = (popModes == 0 ? "" : " modes=" + Long.toString(popModes, RADIX)) + (endsPolls ? " polls=1" : "");
        int lengthMax = LENGTH_MAX - deleted.length() - last.length();
        String separator = " delay=";
        for (Map.Entry<Integer, Long> level : delays.byLevel.entrySet()) {
            StringBuilder item = appendPair(new StringBuilder(separator), level.getKey(), level.getValue())
                    .append(',');
            if (text.length() + item.length() > lengthMax) {
                break;
            }
            text.append(item);
            separator = "";
        }
        int withoutStamps = text.length();
        appendStamps(text);
        text.setLength(text.length() > lengthMax ? withoutStamps : text.length());
        appendCursors(text.append(deleted), LENGTH_MAX - last.length());
        text.append(last);
        if (!deletedTopics.named.isEmpty()) {
            StringBuilder field = new StringBuilder(" topics=" + Long.toString(deletedTopics.unnamed, RADIX) + ',');
            deletedTopics.named.forEach(
                    (hash, position) -> appendPair(field, hash, position).append(','));
            appendIfItFits(text, field);
        }
        if (!rejectedGroups.isEmpty()) {
            StringBuilder field = new StringBuilder(" rejected=");
            rejectedGroups.forEach(
                    hash -> field.append(Long.toString(hash, RADIX)).append(','));
            appendIfItFits(text, field);
        }
        return text.toString();
    }

    private static void appendIfItFits(StringBuilder text, StringBuilder field) {
        if (text.length() + field.length() <= LENGTH_MAX) {
            text.append(field);
        }
    }

    private void appendCursors(StringBuilder text, int lengthMax) {
        String separator = " own=";
        for (Map.Entry<String, Cursor> service : cursors.byName.entrySet()) {
            StringBuilder item =
                    new StringBuilder(separator).append(service.getKey()).append(':');
            appendPair(item, service.getValue().first, service.getValue().second)
                    .append(',');
            if (text.length() + item.length() <= lengthMax) {
                text.append(item);
                separator = "";
            }
        }
    }

    /** Appends each bucket whose stamp differs from the previous bucket's. */
    private void appendStamps(StringBuilder text) {
        String separator = " stamps=";
        long previous = Stamps.UNKNOWN;
        for (int bucket = 0; bucket < Stamps.BUCKETS; previous = stamps.of(bucket++)) {
            if (stamps.of(bucket) != previous) {
                appendPair(text.append(separator), bucket, stamps.of(bucket)).append(',');
                separator = "";
            }
        }
    }

    private static StringBuilder appendPair(StringBuilder text, long first, long second) {
        return text.append(Long.toString(first, RADIX)).append(':').append(Long.toString(second, RADIX));
    }

    /** Returns the index in {@link #versions} of a branch, or -1. */
    public int indexOf(long branch) {
        for (int i = 0; i < versions.size(); i++) {
            if (versions.get(i).branch == branch) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the version of the offsets. */
    public Version latest() {
        return versions.isEmpty() ? Version.NONE : versions.get(0);
    }

    /** Returns the last mark of a branch that the offsets include, or 0. */
    public long markOn(long branch) {
        int at = indexOf(branch);
        return at < 0 ? 0 : versions.get(at).mark;
    }
}
