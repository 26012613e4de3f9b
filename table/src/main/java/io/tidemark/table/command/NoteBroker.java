package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetView;
import io.tidemark.table.StoredNotice;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the notice in a broker's claim, if the broker has a claim. It needs no token, because a fenced broker must be
 * able to report why it is fenced.
 *
 * @param informational whether the note is only an event of the history, and leaves the claim unchanged
 */
public record NoteBroker(String broker, StoredNotice notice, boolean informational) implements BrokerCommand {
    /*
     * NoteBroker replaces the notice in a broker's claim, and does nothing if there is no claim or informational is 1. The notice's time
     * is the entry's timeMillis. Nodes wrap the command in an Authored of kind CLAIM.
     *
     *     brokerLength, broker
     *     kindLength, kind             1 to 32 characters of a-z and -
     *     textLength, text             1 to 1,000 printable characters
     *     informational                0 or 1
     */

    public NoteBroker {
        RowKey.requireBroker(broker);
    }

    /** Creates a note that replaces the claim's notice. */
    public NoteBroker(String broker, StoredNotice notice) {
        this(broker, notice, false);
    }

    @Override
    public long timeMillis() {
        return notice.timeMillis();
    }

    @Override
    public NoteBroker at(long otherMillis) {
        return new NoteBroker(broker, new StoredNotice(notice.kind(), notice.text(), otherMillis), informational);
    }

    @Override
    public @Nullable Rejection rejection(OffsetView table) {
        return null;
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        if (!informational) {
            editor.putNotice(broker, notice);
        }
    }

    /**
     * Writes these fields.
     *
     * <pre>
     * brokerLength, broker       ASCII; 0: the default broker
     * kindLength, kind           a-z and '-'
     * textLength, text           printable ASCII
     * informational              0 or 1
     * </pre>
     */
    @Override
    public void writeBody(ByteWriter body) {
        body.text(broker());
        body.text(notice().kind());
        body.text(notice().text());
        body.varint(informational() ? 1 : 0);
    }

    static NoteBroker readBody(long timeMillis, EntryReader body) {
        String broker = body.readBroker();
        String kind = body.readAscii("kindLength", 1, StoredNotice.KIND_LENGTH_MAX);
        String text = body.readAscii("textLength", 1, StoredNotice.TEXT_LENGTH_MAX);
        boolean informational = body.readVarint("informational", 0, 1) == 1;
        return new NoteBroker(broker, new StoredNotice(kind, text, timeMillis), informational);
    }
}
