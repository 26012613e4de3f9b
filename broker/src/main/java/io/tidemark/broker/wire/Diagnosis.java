package io.tidemark.broker.wire;

import java.io.EOFException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;

/** Why a request to a node failed, and what an operator does about it. */
public enum Diagnosis {
    UNKNOWN_NAME("the name does not resolve", "Correct tidemarkServers, or add the name to DNS."),
    REFUSED("the connection is refused", "Start the node, or correct the port in tidemarkServers."),
    SILENT(
            "the port does not respond",
            "Check that the node's host is up, and that no firewall drops connections to this port."),
    UNRESPONSIVE(
            "the port accepts the connection, but sends no response",
            "Check whether the node is paused or overloaded, and that this is its listenPort."),
    NO_ROUTE("the network has no route to the host", "Check the address in tidemarkServers, and the firewall."),
    UNTRUSTED(
            "the node's certificate is not trusted",
            "Set tidemarkTlsTrust to the CA certificate of this Tidemark site, and use the node's listenPort."),
    WRONG_HOST(
            "the node's certificate is for another host name",
            "In tidemarkServers, use a name or address that the certificate has. Or issue it again for this one."),
    EXPIRED(
            "the node's certificate has expired, or is not valid yet",
            "Check this host's clock. Then renew the certificate, in a site with bin/site --renew."),
    CLIENT_CERTIFICATE(
            "the node does not accept the broker's certificate",
            "Set tidemarkTlsCertificate and tidemarkTlsKey to a certificate from a CA that the node trusts."),
    CLOSED(
            "the node closes the connection",
            "Check that both sides use TLS, or neither, and that this is the node's listenPort. The node's log has the reason."),
    WRONG_PORT("this is not the client port of a Tidemark node", "Use the node's listenPort, and check tidemarkTls."),
    WRONG_SECRET(
            "the account is unknown, or the secret key is wrong",
            "Give the broker its account's current secret key, in a site with brokers/install. Install the nodes first."),
    UNSIGNED("the node requires an account", "Set tidemarkAccount and tidemarkSecretKeyFile."),
    NOT_PERMITTED(
            "the account may not act for this broker",
            "Add the broker's name to the account's brokers entry on all nodes, in a site with bin/site --brokers."),

    NO_SPACE(
            "Tidemark's disk is full, or it has reached a limit",
            "Free disk space on the nodes, or raise the limit that is named. 'tidemark cluster status' shows which."),
    UNAVAILABLE(
            "Tidemark is not ready to serve",
            "Run 'tidemark cluster status'. Start the nodes that are down, or form the cluster if it is new."),
    BUSY("Tidemark is overloaded", "Check the nodes' disks and CPU, and the account's limits."),
    TOO_OLD(
            "the server is a node of a release before " + NodeDescription.OLDEST_SUPPORTED + ", or no Tidemark node",
            "Upgrade the nodes to " + NodeDescription.OLDEST_SUPPORTED
                    + " first, or stop all nodes and start the new ones. Or correct tidemarkServers."),
    OTHER("the request fails", "Check tidemarkServers, the broker's account and the network.");

    /** A clause in lower case. */
    public final String cause;

    public final String remedy;

    Diagnosis(String cause, String remedy) {
        this.cause = cause;
        this.remedy = remedy;
    }

    /** Classifies a failure by the types in its chain of causes. */
    public static Diagnosis of(Throwable failure) {
        if (failure instanceof RejectedException) {
            return ofResponse((RejectedException) failure);
        }
        List<Throwable> chain = new ArrayList<>();
        for (Throwable cause = failure; cause != null && !chain.contains(cause); cause = cause.getCause()) {
            chain.add(cause);
        }
        if (has(chain, UnknownHostException.class)) {
            return UNKNOWN_NAME;
        } else if (has(chain, SocketTimeoutException.class)) {
            return SILENT;
        } else if (has(chain, NoRouteToHostException.class)) {
            return NO_ROUTE;
        } else if (has(chain, ConnectException.class)) {
            return REFUSED;
        } else if (has(chain, SSLException.class)) {
            return ofTls(chain);
        } else if (has(chain, ProtocolException.class)) {
            return WRONG_PORT;
        }
        return has(chain, EOFException.class) || has(chain, SocketException.class) ? CLOSED : OTHER;
    }

    private static Diagnosis ofTls(List<Throwable> chain) {
        if (has(chain, CertificateExpiredException.class) || has(chain, CertificateNotYetValidException.class)) {
            return EXPIRED;
        } else if (has(chain, CertificateException.class)) {
            // The check of the host name comes last, and is the only one that throws no subclass.
            return endsWith(chain, CertificateException.class) ? WRONG_HOST : UNTRUSTED;
        } else if (has(chain, CertificateRejectedException.class)) {
            return CLIENT_CERTIFICATE;
        }
        // A failed handshake has a subclass, and a broken connection has a cause. What remains is a response that is
        // not TLS.
        return endsWith(chain, SSLException.class) ? WRONG_PORT : CLOSED;
    }

    private static Diagnosis ofResponse(RejectedException rejection) {
        switch (rejection.errorKind) {
            case "NO_PERMISSION":
                return ofDenial(rejection.lacks);
            case "NO_SPACE":
                return NO_SPACE;
            case "UNAVAILABLE":
            case "OUTCOME_UNKNOWN":
                return UNAVAILABLE;
            case "BUSY":
                return BUSY;
            case "UNSUPPORTED":
                return TOO_OLD;
            default:
                return OTHER;
        }
    }

    private static Diagnosis ofDenial(String lacks) {
        switch (lacks) {
            case "account":
                return UNSIGNED;
            case "signature":
                return WRONG_SECRET;
            case "permission":
                return NOT_PERMITTED;
            default:
                return OTHER;
        }
    }

    private static boolean endsWith(List<Throwable> chain, Class<? extends Throwable> exactType) {
        return chain.get(chain.size() - 1).getClass() == exactType;
    }

    private static boolean has(List<Throwable> chain, Class<? extends Throwable> type) {
        return chain.stream().anyMatch(type::isInstance);
    }
}
