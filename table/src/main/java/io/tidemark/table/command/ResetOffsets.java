package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.table.OffsetEditor;

/**
 * Sets offsets on behalf of an operator and marks the positions as held. The leader rejects commits to a held position
 * until {@link ReleaseOffsets} releases the position. A consumer that is unaware of the reset therefore cannot undo the
 * reset.
 *
 * @param positions the positions, their new offsets and the command's timestamp
 */
public record ResetOffsets(CommitOffsets positions) implements Command {
    /*
     * ResetOffsets has the body of CommitOffsets. It sets the positions and marks them held. The leader proposes no commit to a held
     * position until a ReleaseOffsets releases it.
     */

    @Override
    public long timeMillis() {
        return positions.timeMillis();
    }

    @Override
    public ResetOffsets at(long timeMillis) {
        return new ResetOffsets(positions.at(timeMillis));
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        positions.forEach(editor::putHeld);
    }

    /** Writes the fields of {@link CommitOffsets#writeBody}. */
    @Override
    public void writeBody(ByteWriter body) {
        positions.writeBody(body);
    }

    static ResetOffsets readBody(long timeMillis, EntryReader body) {
        return new ResetOffsets(CommitOffsets.readBody(timeMillis, body));
    }
}
