package io.tidemark.table.command;

/**
 * Signals a corrupt log entry: a wrong length, magic or checksum, or an inconsistent body. Other nodes may still have
 * an intact copy of the entry.
 */
public final class DamagedCommandException extends CommandFormatException {

    private static final long serialVersionUID = 1L;

    DamagedCommandException(String message) {
        super(message);
    }
}
