package io.tidemark.core.command;

import io.tidemark.core.offset.Notice;
import io.tidemark.core.offset.OffsetEditor;
import io.tidemark.core.offset.OffsetView;
import io.tidemark.core.offset.RowKey;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the notice in a broker's claim, if the broker has a claim. It needs no token, because a fenced broker must be
 * able to report why it is fenced.
 *
 * @param informational whether the note is only an event of the history, and leaves the claim unchanged
 */
public record NoteBroker(String broker, Notice notice, boolean informational) implements BrokerCommand {

    public NoteBroker {
        RowKey.requireBroker(broker);
    }

    /** Creates a note that replaces the claim's notice. */
    public NoteBroker(String broker, Notice notice) {
        this(broker, notice, false);
    }

    @Override
    public long timeMillis() {
        return notice.timeMillis();
    }

    @Override
    public NoteBroker at(long otherMillis) {
        return new NoteBroker(broker, new Notice(notice.kind(), notice.text(), otherMillis), informational);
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
}
