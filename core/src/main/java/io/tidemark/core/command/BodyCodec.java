package io.tidemark.core.command;

/** Encodes and decodes the body of one command type. */
interface BodyCodec<C extends Command> {

    /** Returns whether this codec is the one for a command. Only a class with several types needs to override this. */
    default boolean encodes(C command) {
        return true;
    }

    /** Returns the encoded size of the body, in bytes. */
    int bytes(C command);

    void write(C command, EntryWriter body);

    C read(long timeMillis, EntryReader body) throws CommandFormatException;
}
