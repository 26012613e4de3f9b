package io.tidemark.core.command;

/**
 * The body of an {@link AdvanceBrokerOffsets}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * token
 * sequence
 * rows                       see {@link BrokerRowsCodec}
 * </pre>
 */
final class AdvanceBrokerOffsetsCodec implements BodyCodec<AdvanceBrokerOffsets> {

    @Override
    public int bytes(AdvanceBrokerOffsets command) {
        return Varint.bytes(command.token()) + Varint.bytes(command.sequence()) + BrokerRowsCodec.bytes(command.rows());
    }

    @Override
    public void write(AdvanceBrokerOffsets command, EntryWriter body) {
        body.writeVarint(command.token());
        body.writeVarint(command.sequence());
        BrokerRowsCodec.write(command.rows(), body);
    }

    @Override
    public AdvanceBrokerOffsets read(long timeMillis, EntryReader body) throws DamagedCommandException {
        long token = body.readVarint();
        long sequence = body.readVarint();
        return new AdvanceBrokerOffsets(timeMillis, token, sequence, BrokerRowsCodec.read(body));
    }
}
