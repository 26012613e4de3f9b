package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.Claim;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetView;
import org.jspecify.annotations.Nullable;

/**
 * Applies the commits that a slave received while its master was down; see {@link OffsetEditor#advance}. The token and
 * sequence must equal the claim's, which shows that the master has not written since the slave read the claim.
 */
public record AdvanceBrokerOffsets(long timeMillis, long token, long sequence, BrokerRows rows)
        implements BrokerCommand {

    public AdvanceBrokerOffsets {
        Command.requireTime(timeMillis);
        Claim.requireAtLeast("token", token, 0);
        Claim.requireAtLeast("sequence", sequence, 0);
    }

    @Override
    public AdvanceBrokerOffsets at(long otherMillis) {
        return new AdvanceBrokerOffsets(otherMillis, token, sequence, rows);
    }

    @Override
    public String broker() {
        return rows.broker();
    }

    @Override
    public @Nullable Rejection rejection(OffsetView table) {
        Claim current = table.claim(broker());
        if (current == null || current.token() != token) {
            return Rejection.fenced(broker(), "token=" + token + " is not the current token", current);
        }
        return sequence != current.sequence()
                ? Rejection.fenced(
                        broker(), "sequence=" + sequence + " is not that of the master's last write", current)
                : null;
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        if (rejection(editor.view()) == null) {
            editor.advance(rows);
        }
    }

    /**
     * Writes these fields.
     *
     * <pre>
     * token
     * sequence
     * rows                       see {@link BrokerRowsCodec}
     * </pre>
     */
    @Override
    public void writeBody(ByteWriter body) {
        body.varint(token());
        body.varint(sequence());
        BrokerRowsCodec.write(rows(), body);
    }

    static AdvanceBrokerOffsets readBody(long timeMillis, EntryReader body) {
        long token = body.readVarint();
        long sequence = body.readVarint();
        return new AdvanceBrokerOffsets(timeMillis, token, sequence, BrokerRowsCodec.read(body));
    }
}
