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
 * A listener's side of TLS. After its files have changed, connections that come then are shown the new certificate;
 * those that are open keep what they agreed on. Any thread.
 */
public final class ServerTls {

    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /** How long the end of a connection waits for a client to take the notice of it. One that reads nothing never does. */
    private static final long CLOSE_NOTICE_MILLIS_MAX = 100;

    /** What people read behind "TLS for". */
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
     * Reads the files; {@link #refresh} does so again.
     *
     * @param purpose what people read behind "TLS for"
     * @param host by which clients are told to reach this node; empty when they are told none
     * @param handshakeMax how long a client may take until it begins, and then until both sides have agreed
     * @param troubles told when the files cannot be used any more, or should be renewed
     * @throws ListenException names the file that cannot be used, and why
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
            tell(files.own().certificate(), identity, host);
            return shown;
        } catch (SSLException e) {
            throw new PemException(files.own().certificate(), "it cannot be used for TLS: " + e.getMessage(), e);
        }
    }

    private static void tell(Path file, Identity identity, Optional<String> host) {
        identity.expiry(Instant.now())
                .ifPresentOrElse(
                        expiry -> LOG.warn("{}: {}", file, expiry),
                        () -> LOG.info(
                                "{}: serving the certificate of {}, valid until {}",
                                file,
                                identity,
                                identity.validUntil()));
        host.filter(told -> !identity.isFor(told))
                .ifPresent(told -> LOG.warn(
                        "{}: the certificate of {} is not valid for {}, the host of advertisedAddress. Clients that verify"
                                + " host names will reject this node; add the host to subjectAltName",
                        file,
                        identity,
                        told));
    }

    /** Whether connections without TLS are closed. */
    boolean enforced() {
        return enforced;
    }

    /** How long a client may take until it begins to speak TLS, and then until both sides have agreed. */
    long handshakeMillisMax() {
        return handshakeMillisMax;
    }

    /**
     * The handler of one connection, which has to come before all that read and write.
     *
     * @param onRefused told why both sides did not agree; then the connection ends
     */
    public SslHandler newHandler(ByteBufAllocator allocator, Consumer<String> onRefused) {
        SslHandler handler = new RefusingSslHandler(shown.current().context().newEngine(allocator));
        handler.setHandshakeTimeout(handshakeMillisMax, TimeUnit.MILLISECONDS);
        handler.setCloseNotifyFlushTimeout(CLOSE_NOTICE_MILLIS_MAX, TimeUnit.MILLISECONDS);
        handler.handshakeFuture().addListener(done -> {
            if (!done.isSuccess()) {
                // Netty's message of what is no TLS has all bytes of it.
                boolean garbled = done.cause() instanceof NotSslRecordException;
                onRefused.accept("TLS handshake failed: " + (garbled ? "the data is not a TLS record" : done.cause()));
            }
        });
        return handler;
    }

    /** Whom the client's certificate names that was taken, as {@code CN=billing}; empty when it showed none. */
    static Optional<String> client(SslHandler handler) {
        try {
            return Optional.of(handler.engine().getSession().getPeerPrincipal().getName());
        } catch (SSLPeerUnverifiedException e) {
            LOG.trace("the client presented no certificate", e);
            return Optional.empty();
        }
    }

    /**
     * Reads the files anew if they have changed, and says whether a person should look at them. While they cannot be used,
     * what was read before is.
     */
    public void refresh() {
        try {
            shown.refresh();
        } catch (PemException e) {
            LOG.warn("{}. Still serving the previously loaded certificate", e.getMessage());
        }
        String subject = "TLS for " + purpose;
        shown.problem()
                .or(() -> shown.current().identity().expiry(Instant.now()))
                .ifPresentOrElse(
                        problem -> troubles.report(subject, subject + ": " + problem),
                        () -> troubles.withdraw(subject));
    }
}
