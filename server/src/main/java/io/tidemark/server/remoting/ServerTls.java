package io.tidemark.server.remoting;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.tidemark.core.file.FileBacked;
import io.tidemark.core.tls.Identity;
import io.tidemark.core.tls.PemException;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.settings.TlsSettings;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of TLS for one listener. When the files change, new connections get the new certificate, and open
 * connections keep their sessions. Thread-safe.
 */
public final class ServerTls {

    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /**
     * How long closing a connection waits for TLS close_notify to be flushed, in ms. Without this limit, a client that
     * does not read would delay the close forever.
     */
    private static final long CLOSE_NOTICE_MILLIS_MAX = 100;

    /** Names the listener in messages, after "TLS for". */
    private final String purpose;

    private final boolean enforced;
    private final long handshakeMillisMax;
    private final FileBacked<Shown, PemException> shown;
    private final Troubles troubles;

    private ServerTls(
            String purpose,
            boolean enforced,
            long handshakeMillisMax,
            FileBacked<Shown, PemException> shown,
            Troubles troubles) {
        this.purpose = purpose;
        this.enforced = enforced;
        this.handshakeMillisMax = handshakeMillisMax;
        this.shown = shown;
        this.troubles = troubles;
    }

    private record Shown(Identity identity, SslContext context) {}

    /**
     * Loads the TLS files; {@link #refresh} reloads them.
     *
     * @param purpose names the listener in messages, after "TLS for"
     * @param host the host advertised to clients, which the certificate should cover; empty if none is advertised
     * @param handshakeMax the timeout for starting the handshake, and again for completing it
     * @param troubles receives a warning when the files become unusable or the certificate needs renewal
     * @throws ListenException if a file is unusable; the message names the file and the reason
     */
    public static ServerTls load(
            String purpose, TlsSettings settings, Optional<String> host, Duration handshakeMax, Troubles troubles)
            throws ListenException {
        try {
            return new ServerTls(
                    purpose,
                    settings.enforced(),
                    handshakeMax.toMillis(),
                    FileBacked.read(settings.files().paths(), () -> read(settings, host)),
                    troubles);
        } catch (PemException e) {
            throw new ListenException("TLS for " + purpose + ": " + e.getMessage(), e);
        }
    }

    private static Shown read(TlsSettings settings, Optional<String> host) throws PemException {
        TlsFiles files = settings.files();
        Identity identity = files.own().read();
        SslContextBuilder builder = SslContextBuilder.forServer(identity.key(), identity.chain())
                .sslProvider(SslProvider.JDK)
                .protocols(PROTOCOLS)
                .clientAuth(settings.clientAuth());
        List<X509Certificate> authorities = files.authorities();
        if (!authorities.isEmpty()) {
            builder.trustManager(authorities);
        }
        try {
            Shown shown = new Shown(identity, builder.build());
            logCertificate(files.own().certificate(), identity, host);
            return shown;
        } catch (SSLException e) {
            throw new PemException(files.own().certificate(), "it cannot be used for TLS: " + e.getMessage(), e);
        }
    }

    private static void logCertificate(Path file, Identity identity, Optional<String> host) {
        identity.expiry(Instant.now())
                .ifPresentOrElse(
                        expiry -> LOG.warn("{}: {}", file, expiry),
                        () -> LOG.info(
                                "{}: serving the certificate of {}, valid until {}",
                                file,
                                identity,
                                identity.validUntil()));
        host.filter(advertised -> !identity.isFor(advertised))
                .ifPresent(advertised -> LOG.warn(
                        "{}: the certificate of {} is not valid for {}, the host of advertisedAddress."
                                + " Clients that verify host names will reject this node; add the host to"
                                + " subjectAltName",
                        file,
                        identity,
                        advertised));
    }

    /** Returns whether TLS is required, in which case the listener closes plaintext connections. */
    boolean enforced() {
        return enforced;
    }

    /**
     * Returns the handshake timeout, in ms. A client has this long to start the handshake, and then this long again to
     * complete it.
     */
    long handshakeMillisMax() {
        return handshakeMillisMax;
    }

    /**
     * Creates the TLS handler for one connection. It must precede all handlers that read or write application data.
     *
     * @param onRejected receives the reason if the handshake fails; the connection is then closed
     */
    public SslHandler newHandler(ByteBufAllocator allocator, Consumer<String> onRejected) {
        SslHandler handler = new RejectingSslHandler(shown.current().context().newEngine(allocator));
        handler.setHandshakeTimeout(handshakeMillisMax, TimeUnit.MILLISECONDS);
        handler.setCloseNotifyFlushTimeout(CLOSE_NOTICE_MILLIS_MAX, TimeUnit.MILLISECONDS);
        handler.handshakeFuture().addListener(done -> {
            if (!done.isSuccess()) {
                // Netty's message for non-TLS data includes a dump of all the bytes.
                boolean garbled = done.cause() instanceof NotSslRecordException;
                onRejected.accept("TLS handshake failed: " + (garbled ? "the data is not a TLS record" : done.cause()));
            }
        });
        return handler;
    }

    /** Returns the subject of the verified client certificate, such as {@code CN=billing}; empty if there is none. */
    static Optional<String> client(SslHandler handler) {
        try {
            return Optional.of(handler.engine().getSession().getPeerPrincipal().getName());
        } catch (SSLPeerUnverifiedException e) {
            LOG.trace("the client presented no certificate", e);
            return Optional.empty();
        }
    }

    /**
     * Reloads the files if they have changed, and raises or clears the node's warning about them. While the files are
     * unusable, the previously loaded certificate stays in use.
     */
    public void refresh() {
        try {
            shown.refresh();
        } catch (PemException e) {
            LOG.warn("{}. Still serving the previously loaded certificate", e.getMessage());
        }
        String subject = "TLS for " + purpose;
        troubles.certificateEnds(subject, shown.current().identity().validUntil());
        shown.problem()
                .or(() -> shown.current().identity().expiry(Instant.now()))
                .ifPresentOrElse(
                        problem -> troubles.report(subject, subject + ": " + problem),
                        () -> troubles.withdraw(subject));
    }
}
