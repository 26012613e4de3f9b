package io.tidemark.table.command;

/**
 * Signals an intact log entry whose version, type or format level this node does not support. A newer build wrote it.
 */
public final class UnknownCommandException extends CommandFormatException {

    private static final long serialVersionUID = 1L;

    UnknownCommandException(String message) {
        super(message);
    }
}
