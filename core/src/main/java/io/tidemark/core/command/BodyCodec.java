package io.tidemark.core.command;

/** Encodes and decodes the body of one command type. */
interface BodyCodec<C extends Command> {

    /** Returns the encoded size of the body, in bytes. */
    int bytes(C command);

    void write(C command, EntryWriter body);

    C read(long timeMillis, EntryReader body) throws CommandFormatException;
}
