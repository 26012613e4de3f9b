package io.tidemark.raft.rpc;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.Objects;
import java.util.stream.Stream;

/** Explains a failed {@link RaftRpc#call} to an operator. */
public final class CallFailure {

    public static final String TIMED_OUT = "timed out";

    private CallFailure() {}

    /** Returns the reason in a few words, such as "connection refused". */
    public static String reason(Throwable failure) {
        if (isTimeout(failure)) {
            return TIMED_OUT;
        }
        if (causes(failure).anyMatch(ConnectException.class::isInstance)) {
            return "connection refused";
        }
        Throwable root = causes(failure).reduce(failure, (outer, inner) -> inner);
        return root.getMessage() == null ? root.getClass().getSimpleName() : root.getMessage();
    }

    /** Returns whether the peer accepted no connection, or sent no response, in time. */
    public static boolean isTimeout(Throwable failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof SocketTimeoutException
                        || cause instanceof com.alipay.remoting.rpc.exception.InvokeTimeoutException
                        || cause instanceof com.alipay.sofa.jraft.error.InvokeTimeoutException);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }
}
