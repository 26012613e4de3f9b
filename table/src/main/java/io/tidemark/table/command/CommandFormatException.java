package io.tidemark.table.command;

/** Signals that a log entry cannot be decoded into a command that this node can apply. */
public abstract sealed class CommandFormatException extends Exception
        permits DamagedCommandException, UnknownCommandException {

    private static final long serialVersionUID = 1L;

    CommandFormatException(String message) {
        super(message);
    }
}
