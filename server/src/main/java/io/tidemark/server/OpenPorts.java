package io.tidemark.server;

import io.netty.handler.ssl.ClientAuth;
import io.tidemark.raft.StoreSettings;
import io.tidemark.server.settings.HttpSettings;
import io.tidemark.server.settings.ListenSettings;
import io.tidemark.server.settings.ServerSettings;
import io.tidemark.server.settings.TlsSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Warns about unprotected ports. A port that is not on loopback should be encrypted and should authenticate its peers,
 * by certificate or, for clients, by an account's signature.
 */
final class OpenPorts {

    private OpenPorts() {}

    /**
     * Returns the warnings for the operator; empty if all ports are protected.
     *
     * @param anonymousAllowed whether clients need no account
     */
    static List<String> warnings(ServerSettings settings, boolean anonymousAllowed) {
        List<String> warnings = new ArrayList<>();
        List<String> ports = new ArrayList<>();
        ListenSettings listen = settings.listen();
        if (!isLoopback(listen.address())) {
            String clients = "clients at listenAddress=" + listen.address();
            Optional<String> plain = whyPlain(listen.tls());
            if (anonymousAllowed) {
                plain.or(() -> whyUncertified(listen.tls())).ifPresent(why -> ports.add(clients + " with " + why));
            } else {
                plain.ifPresent(why -> warnings.add("anyone on the network path between this node and " + clients
                        + " can read, alter and replay their requests, because accounts do not prevent that"
                        + " without TLS: " + why));
            }
        }
        StoreSettings store = settings.store();
        String raftHost = store.raftListenAddress().host();
        if (store.tls().isEmpty() && !isLoopback(raftHost)) {
            ports.add("other nodes at " + raftHost + " with tls.raft.enable=false");
        }
        if (!ports.isEmpty()) {
            warnings.add("ANY CLIENT THAT REACHES THIS NODE CAN READ AND CHANGE ALL OFFSETS: it listens for "
                    + String.join(", and for ", ports)
                    + ". docs/operating/tls.md explains how to require accounts and certificates");
        }
        warnings.addAll(httpWarnings(settings, anonymousAllowed));
        return warnings;
    }

    private static List<String> httpWarnings(ServerSettings settings, boolean anonymousAllowed) {
        List<String> warnings = new ArrayList<>();
        HttpSettings http = settings.http();
        boolean exposed = !isLoopback(http.address());
        if (settings.accounts().isPresent() && !settings.httpAuthentication()) {
            warnings.add("accounts do not apply to the HTTP API and page: every client of httpAddress=" + http.address()
                    + " can read the offsets of all groups. Set httpAuthentication=true to require an account");
        }
        if (exposed && settings.httpAuthentication() && http.tls().isEmpty()) {
            warnings.add("secret keys reach httpAddress=" + http.address()
                    + " in clear text, because httpAuthentication=true and tls.http.enable=false. Enable TLS for HTTP");
        }
        if (exposed && (anonymousAllowed || !settings.httpAuthentication())) {
            whyReadable(http.tls())
                    .ifPresent(why -> warnings.add(
                            "any client that reaches httpAddress=" + http.address() + " can read all offsets: " + why));
        }
        return warnings;
    }

    /** Returns the setting that allows HTTP reads without a client certificate, if any. */
    private static Optional<String> whyReadable(Optional<TlsSettings> tls) {
        if (tls.isEmpty()) {
            return Optional.of("tls.http.enable=false");
        }
        return tls.get().clientAuth() == ClientAuth.REQUIRE
                ? Optional.empty()
                : Optional.of("tls.http.trustCertPath is not set, so no client certificate is required");
    }

    /** Returns the setting that allows plaintext clients, if any. */
    private static Optional<String> whyPlain(Optional<TlsSettings> tls) {
        if (tls.isEmpty()) {
            return Optional.of("tls.server.mode=disabled");
        }
        return tls.get().enforced() ? Optional.empty() : Optional.of("tls.server.mode=permissive");
    }

    /** Returns the setting that allows TLS clients without a certificate, if any. */
    private static Optional<String> whyUncertified(Optional<TlsSettings> tls) {
        return tls.map(TlsSettings::clientAuth)
                .filter(clientAuth -> clientAuth != ClientAuth.REQUIRE)
                .map(clientAuth ->
                        "tls.server.need.client.auth=" + clientAuth.name().toLowerCase(Locale.ROOT));
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false; // binding it fails and reports the reason
        }
    }
}
