package io.tidemark.core.command;

import io.tidemark.core.offset.Author;
import io.tidemark.core.offset.ChangeKind;
import java.util.List;

/**
 * The body of an {@link Authored}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * kind                       0 = SET, 1 = RESET, 2 = IMPORT, 3 = DELETE, 4 = CLONE, 5 = UNDO, 6 = BOOKMARK,
 *                            7 = CLAIM, 8 = REWIND
 * accountLength, account     UTF-8; the length is in bytes
 * addressLength, address
 * reasonLength, reason
 * operation
 * undoes
 * type                       of the wrapped command; any but Authored
 * body                       of the wrapped command
 * </pre>
 */
final class AuthoredCodec implements BodyCodec<Authored> {

    /** Maximum size of a text, in bytes: UTF-8 takes up to four per code point. */
    private static final int TEXT_BYTES_MAX = 4 * Author.TEXT_LENGTH_MAX;

    /** Maximum size of the fields before the wrapped command's body, in bytes. */
    static final int AUTHOR_BYTES_MAX = 2 + 3 * (Varint.SHORT_BYTES_MAX + TEXT_BYTES_MAX) + 2 * Varint.LONG_BYTES_MAX;

    /** The kinds, indexed by their number in the log. */
    private static final List<ChangeKind> KINDS = List.of(
            ChangeKind.SET,
            ChangeKind.RESET,
            ChangeKind.IMPORT,
            ChangeKind.DELETE,
            ChangeKind.CLONE,
            ChangeKind.UNDO,
            ChangeKind.BOOKMARK,
            ChangeKind.CLAIM,
            ChangeKind.REWIND);

    @Override
    public int bytes(Authored command) {
        Author author = command.author();
        return 1
                + EntryWriter.utf8Bytes(author.account())
                + EntryWriter.utf8Bytes(author.address())
                + EntryWriter.utf8Bytes(author.reason())
                + Varint.bytes(author.operation())
                + Varint.bytes(author.undoes())
                + 1
                + CommandType.of(command.command()).bodyBytes(command.command());
    }

    @Override
    public void write(Authored command, EntryWriter body) {
        Author author = command.author();
        body.writeVarint(KINDS.indexOf(author.kind()));
        body.writeUtf8(author.account());
        body.writeUtf8(author.address());
        body.writeUtf8(author.reason());
        body.writeVarint(author.operation());
        body.writeVarint(author.undoes());
        CommandType<?> type = CommandType.of(command.command());
        body.writeVarint(type.number());
        type.writeBody(command.command(), body);
    }

    @Override
    public Authored read(long timeMillis, EntryReader body) throws CommandFormatException {
        ChangeKind kind = KINDS.get(body.readVarint("kind", 0, KINDS.size() - 1));
        String account = body.readUtf8("accountLength", TEXT_BYTES_MAX);
        String address = body.readUtf8("addressLength", TEXT_BYTES_MAX);
        String reason = body.readUtf8("reasonLength", TEXT_BYTES_MAX);
        long operation = body.readVarint();
        long undoes = body.readVarint();
        CommandType<?> type = CommandType.numbered(body.readVarint("type", 1, Byte.MAX_VALUE));
        // Checked before reading the body, so that a corrupt entry cannot overflow the stack.
        if (type.kind() == Authored.class) {
            throw body.corruption("the wrapped command has an author too");
        }
        Command command = type.readBody(timeMillis, body);
        try {
            return new Authored(new Author(kind, account, address, reason, operation, undoes), command);
        } catch (IllegalArgumentException e) {
            throw body.corruption("author", e);
        }
    }
}
