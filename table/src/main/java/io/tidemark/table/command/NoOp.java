package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.table.OffsetEditor;

/** A command that changes no position. The leader proposes it when it needs to advance the log. */
public record NoOp(long timeMillis) implements Command {
    /*
     * NoOp has no body and changes nothing. A leader writes a NoOp when a membership change needs another entry to complete and the
     * cluster is otherwise idle.
     */

    public NoOp {
        Command.requireTime(timeMillis);
    }

    @Override
    public NoOp at(long otherMillis) {
        return new NoOp(otherMillis);
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        // The command only occupies a log index.
    }

    /** Writes no bytes. */
    @Override
    public void writeBody(ByteWriter body) {
        // A NoOp has no body.
    }

    static NoOp readBody(long timeMillis, EntryReader body) {
        return new NoOp(timeMillis);
    }
}
