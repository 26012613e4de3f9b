package io.tidemark.core.protocol;

import io.tidemark.core.codec.ByteWriter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The positions of a batch, in the sender's order. The encoding has a string table, a row table whose entries (broker,
 * topic, group) refer to those strings, and a row index and queue id for each position.
 *
 * <pre>
 * varint n   n strings: varint length, UTF-8
 * varint n   n rows: varint broker, varint topic, varint group       places in the table of strings
 * varint n   n positions: varint row, varint queueId                 row: place in the table of rows
 * </pre>
 */
public final class PositionList {

    private final String[] strings;

    /** Three indexes into {@link #strings} per row: broker, topic and group. */
    private final int[] rows;

    /** Two values per position: row index and queue id. */
    private final int[] positions;

    private PositionList(String[] strings, int[] rows, int[] positions) {
        this.strings = strings;
        this.rows = rows;
        this.positions = positions;
    }

    /** Returns the number of positions. It is at least 1, except in an empty response page. */
    public int size() {
        return positions.length / 2;
    }

    /** Returns the number of rows (broker, topic, group). */
    public int rowCount() {
        return rows.length / 3;
    }

    /** Returns a row's broker name, or "" for the default broker. */
    public String broker(int row) {
        return strings[rows[3 * row]];
    }

    public String topic(int row) {
        return strings[rows[3 * row + 1]];
    }

    public String group(int row) {
        return strings[rows[3 * row + 2]];
    }

    /** Returns the index of a position's row. */
    public int rowOf(int position) {
        return positions[2 * position];
    }

    public int queueId(int position) {
        return positions[2 * position + 1];
    }

    /** Estimates the encoded size in bytes, with {@code more} extra bytes per position. */
    int expectedBytes(int more) {
        return 16 + 40 * strings.length + 4 * rows.length + (4 + more) * size();
    }

    void writeTo(ByteWriter out) {
        out.varint(strings.length);
        for (String string : strings) {
            out.text(string);
        }
        out.varint(rowCount());
        for (int string : rows) {
            out.varint(string);
        }
        out.varint(size());
        for (int number : positions) {
            out.varint(number);
        }
    }

    static PositionList readFrom(BodyReader in) {
        return readFrom(in, 1);
    }

    /** Reads a list that may be empty if {@code sizeMin} is 0. */
    static PositionList readFrom(BodyReader in, int sizeMin) {
        String[] strings = new String[in.count("strings", 1)];
        for (int i = 0; i < strings.length; i++) {
            strings[i] = in.text();
        }
        int[] rows = new int[3 * in.count("rows", 3)];
        for (int i = 0; i < rows.length; i++) {
            rows[i] = in.index("rows", strings.length);
        }
        int[] positions = new int[2 * requireSize(in.count(FieldName.POSITIONS, 2), sizeMin)];
        for (int i = 0; i < positions.length; i += 2) {
            positions[i] = in.index("row", rows.length / 3);
            long queueId = in.varint();
            if (queueId != (int) queueId) {
                throw InvalidFieldException.bad(
                        FieldName.ofPosition(i / 2, FieldName.QUEUE_ID),
                        Long.toUnsignedString(queueId),
                        "a whole number of 32 bits");
            }
            positions[i + 1] = (int) queueId;
        }
        return new PositionList(strings, rows, positions);
    }

    private static int requireSize(int size, int sizeMin) {
        if (size < sizeMin || size > CommitOffsetsBody.POSITIONS_MAX) {
            throw InvalidFieldException.bad(
                    FieldName.POSITIONS, size + " of them", sizeMin + " to " + CommitOffsetsBody.POSITIONS_MAX);
        }
        return size;
    }

    /** Collects positions, deduplicating strings and rows. */
    static final class Builder {

        /** Comparable so that the hash map stays fast even if a client has committed names whose hash codes collide. */
        private record Row(String broker, String topic, String group) implements Comparable<Row> {

            private static final Comparator<Row> ORDER =
                    Comparator.comparing(Row::topic).thenComparing(Row::group).thenComparing(Row::broker);

            @Override
            public int compareTo(Row other) {
                return ORDER.compare(this, other);
            }
        }

        private final Map<String, Integer> strings = new LinkedHashMap<>();
        private final Map<Row, Integer> rows = new LinkedHashMap<>();
        private int[] rowStrings = new int[3];
        private int[] positions = new int[16];
        private int size;
        private @Nullable Row last;

        int size() {
            return size;
        }

        /** Returns the row index of the most recently added position. */
        int lastRow() {
            return positions[2 * size - 2];
        }

        void add(String broker, String topic, String group, int queueId) {
            int place = isLastRow(broker, topic, group) ? lastRow() : placeOf(new Row(broker, topic, group));
            if (2 * size == positions.length) {
                positions = Arrays.copyOf(positions, 2 * positions.length);
            }
            positions[2 * size] = place;
            positions[2 * size + 1] = queueId;
            size++;
        }

        /** Spares most lookups, because a row's positions usually follow each other. */
        private boolean isLastRow(String broker, String topic, String group) {
            return last != null && group.equals(last.group) && topic.equals(last.topic) && broker.equals(last.broker);
        }

        private int placeOf(Row row) {
            last = row;
            Integer known = rows.get(row);
            return known == null ? addRow(row) : known;
        }

        private int addRow(Row row) {
            int place = rows.size();
            if (3 * place == rowStrings.length) {
                rowStrings = Arrays.copyOf(rowStrings, 2 * rowStrings.length);
            }
            rowStrings[3 * place] = addString(row.broker);
            rowStrings[3 * place + 1] = addString(row.topic);
            rowStrings[3 * place + 2] = addString(row.group);
            rows.put(row, place);
            return place;
        }

        private int addString(String string) {
            int next = strings.size();
            Integer known = strings.putIfAbsent(string, next);
            return known == null ? next : known;
        }

        PositionList build() {
            return build(1);
        }

        /** Builds the list, which may be empty if {@code sizeMin} is 0. */
        PositionList build(int sizeMin) {
            requireSize(size, sizeMin);
            return new PositionList(
                    strings.keySet().toArray(new String[0]),
                    Arrays.copyOf(rowStrings, 3 * rows.size()),
                    Arrays.copyOf(positions, 2 * size));
        }
    }
}
