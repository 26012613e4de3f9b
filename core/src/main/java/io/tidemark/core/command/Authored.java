package io.tidemark.core.command;

import io.tidemark.core.offset.Author;
import io.tidemark.core.offset.OffsetEditor;
import io.tidemark.core.offset.OffsetView;
import org.jspecify.annotations.Nullable;

/** A command together with its {@link Author}, so that every node can record who made a change and why. */
public record Authored(Author author, Command command) implements Command, Decided {

    /** Maximum number of bytes that an author adds to an encoded command. */
    public static final int AUTHOR_BYTES_MAX = AuthoredCodec.AUTHOR_BYTES_MAX;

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
}
