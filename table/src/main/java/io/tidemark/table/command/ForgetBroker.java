package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetView;
import org.jspecify.annotations.Nullable;

/** Removes a broker's claim and unseen changes, and keeps its positions. */
public record ForgetBroker(long timeMillis, String broker) implements BrokerCommand {
    /*
     * ForgetBroker has only brokerLength, broker.
     */

    public ForgetBroker {
        Command.requireTime(timeMillis);
        RowKey.requireBroker(broker);
    }

    @Override
    public ForgetBroker at(long otherMillis) {
        return new ForgetBroker(otherMillis, broker);
    }

    @Override
    public @Nullable Rejection rejection(OffsetView table) {
        return null;
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        editor.removeClaim(broker);
    }

    /**
     * Writes these fields.
     *
     * <pre>
     * brokerLength, broker       ASCII; 0: the default broker
     * </pre>
     */
    @Override
    public void writeBody(ByteWriter body) {
        body.text(broker());
    }

    static ForgetBroker readBody(long timeMillis, EntryReader body) {
        return new ForgetBroker(timeMillis, body.readBroker());
    }
}
