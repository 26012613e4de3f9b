package io.tidemark.server.access;

/** A request failed authentication or authorization. */
public final class NoPermissionException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient Caller caller;

    /**
     * Omits the stack trace, because any client can trigger this exception at any rate.
     *
     * @param caller the rejected caller; anonymous if authentication failed
     * @param remark a human-readable reason, which must not contain a secret
     */
    NoPermissionException(Caller caller, String remark) {
        super(remark, null, false, false);
        this.caller = caller;
    }

    public Caller caller() {
        return caller;
    }

    public String remark() {
        return String.valueOf(getMessage());
    }
}
