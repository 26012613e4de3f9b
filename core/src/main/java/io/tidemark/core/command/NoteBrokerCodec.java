package io.tidemark.core.command;

import io.tidemark.core.offset.Notice;

/**
 * The body of a {@link NoteBroker}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * brokerLength, broker       ASCII; 0: the default broker
 * kindLength, kind           a-z and '-'
 * textLength, text           printable ASCII
 * informational              0 or 1
 * </pre>
 */
final class NoteBrokerCodec implements BodyCodec<NoteBroker> {

    @Override
    public int bytes(NoteBroker command) {
        return EntryWriter.asciiBytes(command.broker())
                + EntryWriter.asciiBytes(command.notice().kind())
                + EntryWriter.asciiBytes(command.notice().text())
                + 1;
    }

    @Override
    public void write(NoteBroker command, EntryWriter body) {
        body.writeAscii(command.broker());
        body.writeAscii(command.notice().kind());
        body.writeAscii(command.notice().text());
        body.writeVarint(command.informational() ? 1 : 0);
    }

    @Override
    public NoteBroker read(long timeMillis, EntryReader body) throws DamagedCommandException {
        String broker = body.readBroker();
        String kind = body.readAscii("kindLength", 1, Notice.KIND_LENGTH_MAX);
        String text = body.readAscii("textLength", 1, Notice.TEXT_LENGTH_MAX);
        boolean informational = body.readVarint("informational", 0, 1) == 1;
        try {
            return new NoteBroker(broker, new Notice(kind, text, timeMillis), informational);
        } catch (IllegalArgumentException e) {
            throw body.corruption("notice", e);
        }
    }
}
