package io.tidemark.scenarios.rocketmq;

/** Thrown if this machine lacks something that a scenario needs. The scenario is reported as skipped. */
public final class MissingToolException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public MissingToolException(String message) {
        super(message);
    }
}
