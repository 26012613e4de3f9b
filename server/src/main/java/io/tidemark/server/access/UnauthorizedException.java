package io.tidemark.server.access;

/** A request failed authentication or authorization. */
public final class UnauthorizedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient Caller caller;
    private final String lacks;

    /**
     * Omits the stack trace, because any client can trigger this exception at any rate.
     *
     * @param caller the rejected caller; anonymous if authentication failed
     * @param lacks the value of the response's field of that name
     * @param remark a human-readable reason, which must not contain a secret
     */
    UnauthorizedException(Caller caller, String lacks, String remark) {
        super(remark, null, false, false);
        this.caller = caller;
        this.lacks = lacks;
    }

    public Caller caller() {
        return caller;
    }

    public String lacks() {
        return lacks;
    }

    public String remark() {
        return String.valueOf(getMessage());
    }
}
