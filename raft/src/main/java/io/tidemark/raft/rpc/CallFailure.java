package io.tidemark.raft.rpc;

import java.util.Locale;

/** Explains a failed {@link RaftRpc#call} to an operator. */
public final class CallFailure {

    public static final String TIMED_OUT = "timed out";

    private CallFailure() {}

    /** Returns the reason in a few words, such as "connection refused". */
    public static String reason(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        // Netty's transports and bolt share no exception types for these cases.
        String text = root.toString().toLowerCase(Locale.ROOT);
        if (text.contains("connection refused")) {
            return "connection refused";
        }
        if (text.contains("timeout") || text.contains("timed out")) {
            return TIMED_OUT;
        }
        return root.getMessage() == null ? root.getClass().getSimpleName() : root.getMessage();
    }
}
