package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A command together with its {@link Author}, so that every node can record who made a change and why. */
public record Authored(Author author, Command command) implements Command, Decided {
    /*
     *     kind                         0 = SET, 1 = RESET, 2 = IMPORT, 3 = DELETE, 4 = CLONE, 5 = UNDO, 6 = BOOKMARK,
     *                                  7 = CLAIM, 8 = REWIND
     *     accountLength, account       UTF-8, 0 to 256 characters; the length is in bytes
     *     addressLength, address       the same
     *     reasonLength, reason         the same
     *     operation                    a random number that all entries of one operator's command share, or 0
     *     undoes                       the revision that the entry undoes, or 0
     *     type                         of the wrapped command, as in the frame; not 12
     *     body                         of the wrapped command
     */

    /** Maximum size of a text, in bytes: UTF-8 takes up to four per code point. */
    private static final int TEXT_BYTES_MAX = 4 * Author.TEXT_LENGTH_MAX;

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

    /** Maximum number of bytes that an author adds to an encoded command. */
    public static final int AUTHOR_BYTES_MAX =
            2 + 3 * (CommandCodec.SHORT_VARINT_BYTES_MAX + TEXT_BYTES_MAX) + 2 * CommandCodec.VARINT_BYTES_MAX;

    /** @throws IllegalArgumentException if the command already has an author */
    public Authored {
        if (command instanceof Authored) {
            throw new IllegalArgumentException("the command already has an author");
        }
    }

    @Override
    public long timeMillis() {
        return command.timeMillis();
    }

    @Override
    public Authored at(long timeMillis) {
        return new Authored(author, command.at(timeMillis));
    }

    @Override
    public Command unwrapped() {
        return command;
    }

    @Override
    public @Nullable Rejection rejection(OffsetView table) {
        return command instanceof Decided decided ? decided.rejection(table) : null;
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        if (command instanceof CreateBookmark bookmark) {
            bookmark.applyTo(editor, author.account(), author.reason());
        } else {
            command.applyTo(editor);
        }
    }

    /**
     * Writes these fields.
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
    @Override
    public void writeBody(ByteWriter body) {
        body.varint(KINDS.indexOf(author.kind()));
        body.text(author.account());
        body.text(author.address());
        body.text(author.reason());
        body.varint(author.operation());
        body.varint(author.undoes());
        body.varint(CommandType.of(command).number());
        command.writeBody(body);
    }

    static Authored readBody(long timeMillis, EntryReader body) throws UnknownCommandException {
        ChangeKind kind = KINDS.get(body.readVarint("kind", 0, KINDS.size() - 1));
        String account = body.readUtf8("accountLength", TEXT_BYTES_MAX);
        String address = body.readUtf8("addressLength", TEXT_BYTES_MAX);
        String reason = body.readUtf8("reasonLength", TEXT_BYTES_MAX);
        long operation = body.readVarint();
        long undoes = body.readVarint();
        CommandType type = CommandType.numbered(body.readVarint("type", 1, Byte.MAX_VALUE));
        // Checked before reading the body, so that a corrupt entry cannot overflow the stack.
        if (type.number() == CommandType.AUTHORED) {
            throw new IllegalArgumentException("the wrapped command has an author too");
        }
        Command command = type.reader().read(timeMillis, body);
        return new Authored(new Author(kind, account, address, reason, operation, undoes), command);
    }
}
