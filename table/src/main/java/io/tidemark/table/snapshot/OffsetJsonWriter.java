package io.tidemark.table.snapshot;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import io.tidemark.table.OffsetRow;
import io.tidemark.table.TableSummary;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Streams consumerOffset.json as strict JSON in UTF-8, with one row per line. Not thread-safe. */
final class OffsetJsonWriter implements Closeable {

    /** On close, neither closes the underlying stream nor completes unfinished JSON. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
            .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
            .build();

    private final LineLayout layout = new LineLayout();
    private final OutputStream out;
    private final JsonGenerator json;
    private final AsciiBuffer rows;

    /** Whether the current table has rows. Jackson does not see them, and takes the table for empty. */
    private boolean hasRows;

    OffsetJsonWriter(OutputStream out) throws IOException {
        this.out = out;
        json = JSON.createGenerator(out, JsonEncoding.UTF8).setPrettyPrinter(layout);
        rows = new AsciiBuffer(out);
    }

    /** Starts the root object, with one member per line. */
    void startRoot() throws IOException {
        layout.linePerEntry(true);
        json.writeStartObject();
    }

    /** Starts an object with one table or row per line. */
    void startTable(String name) throws IOException {
        json.writeObjectFieldStart(name);
        layout.linePerEntry(true);
    }

    /** Starts an object whose members share a line. */
    void startLine(String name) throws IOException {
        json.writeObjectFieldStart(name);
        layout.linePerEntry(false);
    }

    /** Ends an object and returns to an enclosing object whose members share a line. */
    void endWithinLine() throws IOException {
        endRows();
        json.writeEndObject();
        layout.linePerEntry(false);
    }

    /** Ends an object and returns to an enclosing object with one member per line. */
    void end() throws IOException {
        endRows();
        json.writeEndObject();
        layout.linePerEntry(true);
    }

    void member(String name, String value) throws IOException {
        json.writeStringField(name, value);
    }

    /** Writes any text with ASCII characters only, because a RocketMQ broker reads the file in its default charset. */
    void unicodeMember(String name, String value) throws IOException {
        json.setHighestNonEscapedChar(Byte.MAX_VALUE);
        json.writeStringField(name, value);
        json.setHighestNonEscapedChar(0);
    }

    void member(String name, long value) throws IOException {
        json.writeNumberField(name, value);
    }

    void member(String name, long[] values) throws IOException {
        json.writeFieldName(name);
        json.writeArray(values, 0, values.length);
    }

    /** Writes RocketMQ's {@code dataVersion}. Only commands advance it, so all replicas write the same value. */
    void dataVersion(TableSummary summary) throws IOException {
        startLine("dataVersion");
        member("counter", summary.commands());
        member("stateVersion", 0);
        member("timestamp", summary.timeMillis());
        end();
    }

    /** Writes one row of a table that has only rows: {@code "topic@group":{"0":10,"1":20}}. */
    void row(String key, OffsetRow offsets) throws IOException {
        row(key, key.length(), offsets);
    }

    /** Writes a row whose name is the first {@code nameLength} characters of its key. */
    void row(String key, int nameLength, OffsetRow offsets) throws IOException {
        if (hasRows) {
            rows.append(',');
        } else {
            json.flush();
            hasRows = true;
        }
        rows.append('\n');
        rows.append('"');
        rows.append(key, nameLength);
        rows.append('"');
        rows.append(':');
        for (int i = 0, size = offsets.size(); i < size; i++) {
            rows.append(i == 0 ? '{' : ',', offsets.queueId(i), offsets.offset(i));
        }
        rows.append('}');
    }

    private void endRows() throws IOException {
        if (hasRows) {
            rows.append('\n');
            rows.drain();
            hasRows = false;
        }
    }

    /** Writes an array whose elements are already JSON. */
    void list(String name, List<byte[]> text) throws IOException {
        json.writeArrayFieldStart(name);
        json.flush();
        for (byte[] part : text) {
            out.write(part);
        }
        json.writeEndArray();
    }

    /** Writes buffered output to the underlying stream. */
    void flush() throws IOException {
        json.flush();
    }

    /** Writes buffered output and leaves the underlying stream open. */
    @Override
    public void close() throws IOException {
        json.close();
    }
}
