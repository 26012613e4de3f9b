package io.tidemark.broker.installer;

/** A reason not to change anything. Its message is for the operator, and names the remedy. */
final class Refusal extends Exception {
    private static final long serialVersionUID = 1;

    final int exitCode;

    private Refusal(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Reports a problem of a file or of the site, with exit code 1. */
    static Refusal ofFile(String message) {
        return new Refusal(message, 1);
    }

    /** Reports a wrong or missing argument or setting, with exit code 2. */
    static Refusal ofUsage(String message) {
        return new Refusal(message, 2);
    }
}
