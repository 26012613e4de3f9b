package io.tidemark.core.command;

import io.tidemark.core.offset.BrokerRows;
import io.tidemark.core.offset.BrokerWrite;
import io.tidemark.core.offset.Claim;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.OffsetEditor;
import io.tidemark.core.offset.OffsetView;
import org.jspecify.annotations.Nullable;

/**
 * Writes a broker's positions on behalf of its master; see {@link OffsetEditor#write}.
 *
 * @param previous if the write is an admin tool's change at the broker, the broker's offsets just before that change;
 *     otherwise null. Only the history reads them
 */
public record WriteBrokerOffsets(
        long timeMillis, BrokerWrite write, @Nullable BrokerRows previous) implements BrokerCommand {

    /** @throws IllegalArgumentException if the previous offsets are those of another broker */
    public WriteBrokerOffsets {
        Command.requireTime(timeMillis);
        if (previous != null && !previous.broker().equals(write.rows().broker())) {
            throw new IllegalArgumentException("the previous offsets are of broker '" + previous.broker()
                    + "', expected '" + write.rows().broker() + "'");
        }
    }

    /** Creates a write of ordinary commits. */
    public WriteBrokerOffsets(long timeMillis, BrokerWrite write) {
        this(timeMillis, write, null);
    }

    @Override
    public WriteBrokerOffsets at(long otherMillis) {
        return new WriteBrokerOffsets(otherMillis, write, previous);
    }

    @Override
    public String broker() {
        return rows().broker();
    }

    @Override
    public BrokerRows rows() {
        return write.rows();
    }

    /** Returns the lowest {@link FormatLevel} that can store this write, which decides its type in the log. */
    int formatLevel() {
        return previous == null ? write.formatLevel() : FormatLevel.LINEAGE;
    }

    @Override
    public @Nullable Rejection rejection(OffsetView table) {
        Claim current = table.claim(broker());
        if (current == null || current.token() != write.token()) {
            return Rejection.fenced(broker(), "token=" + write.token() + " is not the current token", current);
        }
        return write.sequence() <= current.sequence()
                ? Rejection.fenced(
                        broker(), "sequence=" + write.sequence() + " is not above that of the last write", current)
                : null;
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        if (rejection(editor.view()) == null) {
            editor.write(write, timeMillis);
        }
    }
}
