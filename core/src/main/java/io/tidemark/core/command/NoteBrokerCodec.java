package io.tidemark.core.command;

import io.tidemark.core.offset.Notice;

/**
 * The body of a {@link NoteBroker}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * brokerLength, broker       ASCII; 0: the default broker
 * kindLength, kind           a-z and '-'
 * textLength, text           printable ASCII
 * </pre>
 */
final class NoteBrokerCodec implements BodyCodec<NoteBroker> {

    @Override
    public int bytes(NoteBroker command) {
        return EntryWriter.asciiBytes(command.broker())
                + EntryWriter.asciiBytes(command.notice().kind())
                + EntryWriter.asciiBytes(command.notice().text());
    }

    @Override
    public void write(NoteBroker command, EntryWriter body) {
        body.writeAscii(command.broker());
        body.writeAscii(command.notice().kind());
        body.writeAscii(command.notice().text());
    }

    @Override
    public NoteBroker read(long timeMillis, EntryReader body) throws DamagedCommandException {
        String broker = body.readBroker();
        String kind = body.readAscii("kindLength", 1, Notice.KIND_LENGTH_MAX);
        String text = body.readAscii("textLength", 1, Notice.TEXT_LENGTH_MAX);
        try {
            return new NoteBroker(broker, new Notice(kind, text, timeMillis));
        } catch (IllegalArgumentException e) {
            throw body.damaged("notice", e);
        }
    }
}
