package io.tidemark.core.command;

import io.tidemark.core.offset.BrokerRows;
import io.tidemark.core.offset.BrokerWrite;
import io.tidemark.core.offset.Claim;
import io.tidemark.core.offset.OffsetEditor;
import io.tidemark.core.offset.OffsetView;
import org.jspecify.annotations.Nullable;

/** Writes a broker's positions on behalf of its master; see {@link OffsetEditor#write}. */
public record WriteBrokerOffsets(long timeMillis, BrokerWrite write) implements BrokerCommand {

    public WriteBrokerOffsets {
        Command.requireTime(timeMillis);
    }

    @Override
    public WriteBrokerOffsets at(long otherMillis) {
        return new WriteBrokerOffsets(otherMillis, write);
    }

    @Override
    public String broker() {
        return rows().broker();
    }

    @Override
    public BrokerRows rows() {
        return write.rows();
    }

    @Override
    public int formatLevel() {
        return write.formatLevel();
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
