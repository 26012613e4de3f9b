package io.tidemark.core.command;

/**
 * The body of a {@link ForgetBroker}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * brokerLength, broker       ASCII; 0: the default broker
 * </pre>
 */
final class ForgetBrokerCodec implements BodyCodec<ForgetBroker> {

    @Override
    public int bytes(ForgetBroker command) {
        return EntryWriter.asciiBytes(command.broker());
    }

    @Override
    public void write(ForgetBroker command, EntryWriter body) {
        body.writeAscii(command.broker());
    }

    @Override
    public ForgetBroker read(long timeMillis, EntryReader body) throws DamagedCommandException {
        return new ForgetBroker(timeMillis, body.readBroker());
    }
}
