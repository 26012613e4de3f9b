package io.tidemark.broker.wire;

/** One command of an admin tool at the broker, as Tidemark's history shows it. It can take many requests. Immutable. */
public final class AdminCommand {
    private static final int TEXT_LENGTH_MAX = 256;

    /** The kinds of history event that a command can be. */
    public enum Kind {
        RESET,
        CLONE,
        DELETE,
        /** A deletion of offsets together with their messages. An undo would skip those of a new topic of that name. */
        REWIND
    }

    public final Kind kind;

    /** Address from which the tool connected. */
    public final String address;

    public final String reason;

    /** Random number above 0, by which an undo finds all writes of the command. */
    public final long operation;

    /** Shortens the texts, and replaces the characters that Tidemark would reject. */
    public AdminCommand(Kind kind, String address, String reason, long operation) {
        this.kind = kind;
        this.address = Texts.printable(address, TEXT_LENGTH_MAX);
        this.reason = Texts.printable(reason, TEXT_LENGTH_MAX);
        this.operation = operation;
    }
}
