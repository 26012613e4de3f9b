package io.tidemark.core.command;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.OffsetEditor;

/** Changes nothing: a leader proposes it when the log itself has to go on. */
public record NoOp(long timeMillis) implements Command {

    public NoOp {
        Command.requireTime(timeMillis);
    }

    @Override
    public NoOp at(long otherMillis) {
        return new NoOp(otherMillis);
    }

    @Override
    public int formatLevel() {
        return FormatLevel.OLDEST;
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        // Nothing but its place in the log is wanted.
    }
}
