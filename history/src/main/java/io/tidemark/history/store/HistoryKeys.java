package io.tidemark.history.store;

import io.tidemark.core.codec.ByteReader;
import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.RowKey;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The keys of the history database. Numbers are 8 bytes, big-endian. A row's <i>name</i> is {@code group 0 topic 0
 * broker}, so that the rows of a group are adjacent.
 *
 * <pre>
 * default column family
 *   'E' index                 an event's header, see StoredEvent
 *   'E' index name            its changes in one row
 *   'G' group 0 time index    no value; lists the events of a group
 *   'M'                       the format version, the Lineage and the Coverage
 *   'O' operation index       no value; lists the events of an operation
 * column family "samples", with one table file per sample
 *   index level name          the sampled positions of one row, see SampleFile
 *   index level 0xFF time     no value; ends the sample
 * </pre>
 */
final class HistoryKeys {

    /** The length of the part that precedes the name, in the key of an event's or a sample's row. */
    static final int PREFIX_BYTES = 9;

    private static final char SEPARATOR = 0;
    private static final int SAMPLE_END = 0xFF;

    private HistoryKeys() {}

    static byte[] metadata() {
        return new byte[] {'M'};
    }

    static byte[] event(long index) {
        return new ByteWriter().u8('E').u64(index).take();
    }

    static boolean isOfEvent(byte[] key) {
        return key.length >= PREFIX_BYTES && key[0] == 'E';
    }

    static long eventIndex(byte[] key) {
        return new ByteReader(key, 1).u64();
    }

    static byte[] groupEvents(String group) {
        return new ByteWriter().u8('G').ascii(group).u8(SEPARATOR).take();
    }

    static byte[] groupEvent(String group, Mark event) {
        return new ByteWriter()
                .raw(groupEvents(group))
                .u64(event.timeMillis())
                .u64(event.index())
                .take();
    }

    /** Returns the index and time in a key made by {@link #groupEvent}. */
    static Mark listedEvent(byte[] key) {
        return new Mark(lastNumber(key), new ByteReader(key, key.length - 2 * Long.BYTES).u64());
    }

    static byte[] operationEvents(long operation) {
        return new ByteWriter().u8('O').u64(operation).take();
    }

    static byte[] operationEvent(long operation, long index) {
        return new ByteWriter().raw(operationEvents(operation)).u64(index).take();
    }

    static long lastNumber(byte[] key) {
        return new ByteReader(key, key.length - Long.BYTES).u64();
    }

    static byte[] sample(long index, SampleLevel level) {
        return new ByteWriter().u64(index).u8(level.code).take();
    }

    static byte[] sampleEnd(Mark at, SampleLevel level) {
        return new ByteWriter()
                .raw(sample(at.index(), level))
                .u8(SAMPLE_END)
                .u64(at.timeMillis())
                .take();
    }

    static boolean isSampleEnd(byte[] key) {
        return key.length > PREFIX_BYTES && Byte.toUnsignedInt(key[PREFIX_BYTES]) == SAMPLE_END;
    }

    static long sampleIndex(byte[] key) {
        return new ByteReader(key).u64();
    }

    static SampleLevel sampleLevel(byte[] key) {
        return SampleLevel.of(new ByteReader(key, Long.BYTES).u8());
    }

    /** Returns the key of a row of an event or sample. */
    static byte[] row(byte[] prefix, String name) {
        byte[] key = Arrays.copyOf(prefix, prefix.length + name.length());
        System.arraycopy(name.getBytes(StandardCharsets.ISO_8859_1), 0, key, prefix.length, name.length());
        return key;
    }

    /** Returns the name in a key made by {@link #row}. */
    static String name(byte[] key) {
        return new String(key, PREFIX_BYTES, key.length - PREFIX_BYTES, StandardCharsets.ISO_8859_1);
    }

    static String nameOfRow(String row) {
        return RowKey.group(row) + SEPARATOR + RowKey.topic(row) + SEPARATOR + RowKey.broker(row);
    }

    static String rowOfName(String name) {
        int afterGroup = name.indexOf(SEPARATOR);
        int afterTopic = name.indexOf(SEPARATOR, afterGroup + 1);
        return RowKey.of(
                name.substring(afterTopic + 1),
                name.substring(afterGroup + 1, afterTopic),
                name.substring(0, afterGroup));
    }

    static String groupOfName(String name) {
        return name.substring(0, name.indexOf(SEPARATOR));
    }

    static String topicOfName(String name) {
        int start = name.indexOf(SEPARATOR) + 1;
        return name.substring(start, name.indexOf(SEPARATOR, start));
    }

    /** Returns a name that follows the names of a group's rows, and precedes those of the next group. */
    static String afterGroup(String group) {
        return group + (char) (SEPARATOR + 1);
    }

    /** Returns the prefix of the names of a group's rows, in one topic or, for "", in all. */
    static String names(String group, String topic) {
        return group + SEPARATOR + (topic.isEmpty() ? "" : topic + SEPARATOR);
    }

    static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }
}
