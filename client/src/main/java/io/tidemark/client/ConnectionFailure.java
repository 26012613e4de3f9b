package io.tidemark.client;

import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;

/** Builds the message for a connection failure: the address, the cause and, if known, the remedy. */
final class ConnectionFailure {

    private static final String CLIENT_PORT = "the node's client port (listenPort)";

    /** The texts of EAI_AGAIN in glibc and musl. Java has no other way to tell it from a name that does not exist. */
    private static final List<String> NO_NAME_SERVER = List.of("Temporary failure in name resolution", "Try again");

    private ConnectionFailure() {}

    /** Describes a failure to open the TCP connection. */
    static String notConnected(ServerAddress address, Throwable failure) {
        String what = "cannot connect to " + address;
        if (has(failure, UnknownHostException.class)) {
            return lacksNameServer(failure)
                    ? lateLookup(address, "timed out or failed temporarily")
                    : what + " (unknown host): check the host name and the DNS server";
        }
        what += " (" + reason(failure) + ")";
        return has(failure, ConnectException.class)
                ? what + ": check that a node runs there and listens on this port"
                : what;
    }

    /** Returns whether a lookup failed temporarily. The result may choose only the words of a message. */
    static boolean lacksNameServer(Throwable failure) {
        return has(failure, UnknownHostException.class)
                && NO_NAME_SERVER.stream().anyMatch(reason(failure)::endsWith);
    }

    static boolean isTimeout(Throwable failure) {
        return has(failure, TimeoutException.class) || has(failure, ConnectTimeoutException.class);
    }

    /** Describes a name lookup that got no response, which says nothing about the node. */
    static String lateLookup(ServerAddress address, String timedOut) {
        return "cannot connect to " + address + " (name lookup " + timedOut + "): check the DNS server";
    }

    /** Describes a failed TLS handshake. */
    static String noHandshake(ServerAddress address, Throwable failure) {
        if (failure instanceof WrongPortException) {
            return wrongPort(address, failure);
        }
        String what = "TLS handshake failed with " + address;
        if (isClosed(failure)) {
            return what + " (it closed the connection; it may not have TLS enabled): if the node has "
                    + "tls.server.mode=disabled, turn TLS off in the client (no --tls options);"
                    + " otherwise its log has the reason";
        }
        return what + " (" + reason(failure) + ")" + certificateRemedy(failure, "check whether ");
    }

    /**
     * Describes a connection that ended while a request was waiting, or before it was sent.
     *
     * @param mayNeedTls whether the connection is without TLS and has never carried a response
     */
    static String broken(ServerAddress address, Throwable failure, boolean mayNeedTls) {
        if (failure instanceof WrongPortException) {
            return wrongPort(address, failure);
        }
        String what = "the connection to " + address + " broke before the response (";
        if (has(failure, SSLHandshakeException.class)) {
            return what + "TLS handshake failed: " + reason(failure) + ")" + certificateRemedy(failure, "");
        }
        what += Objects.toString(failure.getMessage(), "it was closed") + ")";
        return mayNeedTls && isClosed(failure)
                ? what
                        + ": the node may require TLS (--tls or --tls-ca, TlsOptions in Java); otherwise its log has the reason"
                : what;
    }

    /**
     * Returns whether the failure proves that no request on the connection was processed. With TLS 1.3 a node may reject
     * the client's certificate when the first request is already on its way.
     */
    static boolean precedesRequests(Throwable failure) {
        return has(failure, SSLHandshakeException.class) || has(failure, WrongPortException.class);
    }

    private static String wrongPort(ServerAddress address, Throwable failure) {
        return "cannot use " + address + " (" + failure.getMessage() + "): connect to " + CLIENT_PORT;
    }

    /** @param doubt precedes the advice for a node's alert. After a complete handshake, only the client's certificate causes one */
    private static String certificateRemedy(Throwable failure, String doubt) {
        if (has(failure, CertificateExpiredException.class) || has(failure, CertificateNotYetValidException.class)) {
            return ": the node's certificate is expired or not yet valid; renew it, or check the clock";
        } else if (has(failure, CertPathBuilderException.class) || has(failure, CertPathValidatorException.class)) {
            return ": the node's certificate is not from a trusted CA; pass the CA that issued it"
                    + " (--tls-ca, TlsOptions.trusting in Java)";
        } else if (has(failure, CertificateException.class)) {
            return ": the node's certificate does not match this address; use a host that its subjectAltName lists";
        } else if (has(failure, SSLHandshakeException.class)) {
            return ": " + doubt + "the node requires a client certificate from a CA that it trusts"
                    + " (--tls-cert and --tls-key, TlsOptions.withCertificate in Java)";
        }
        return "";
    }

    private static boolean isClosed(Throwable failure) {
        return failure instanceof ClosedChannelException || failure instanceof SocketException;
    }

    /** Returns the innermost message: the outer ones repeat the address or name the JDK's classes. */
    private static String reason(Throwable failure) {
        return causes(failure)
                .map(Throwable::getMessage)
                .filter(Objects::nonNull)
                .reduce((outer, inner) -> inner)
                .orElse("it was closed");
    }

    private static boolean has(Throwable failure, Class<? extends Throwable> kind) {
        return causes(failure).anyMatch(kind::isInstance);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }
}
