package io.tidemark.server;

/** A node cannot start. Carries the exit code for the process. */
final class NodeStartException extends Exception {

    private static final long serialVersionUID = 1L;

    private final NodeExitCode exitCode;

    /** @param message for the operator: what is wrong, with the values, and what to do */
    NodeStartException(NodeExitCode exitCode, String message, Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    NodeExitCode exitCode() {
        return exitCode;
    }
}
