package io.tidemark.client;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.tidemark.core.file.FileBacked;
import io.tidemark.core.tls.Identity;
import io.tidemark.core.tls.PemException;
import io.tidemark.core.tls.PemFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The client's TLS context, built from {@link TlsOptions}. Thread-safe. */
final class ClientTls {

    private static final Logger LOG = LoggerFactory.getLogger(ClientTls.class);

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /**
     * Timeout for flushing the TLS close_notify. It is short, so that a node that has stopped reading does not delay
     * the failure of pending requests.
     */
    private static final long CLOSE_NOTICE_MILLIS_MAX = 100;

    private final FileBacked<SslContext, PemException> context;
    private final boolean hostNameVerification;

    private ClientTls(FileBacked<SslContext, PemException> context, boolean hostNameVerification) {
        this.hostNameVerification = hostNameVerification;
        this.context = context;
    }

    /** @throws IllegalArgumentException if a file is unusable; the message names the file and the problem */
    static ClientTls load(TlsOptions options) {
        List<Path> files = new ArrayList<>();
        options.authorities().ifPresent(files::add);
        options.own().ifPresent(own -> files.addAll(List.of(own.certificate(), own.key())));
        try {
            return new ClientTls(FileBacked.read(files, () -> context(options)), options.hostNameVerification());
        } catch (PemException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static SslContext context(TlsOptions options) throws PemException {
        SslContextBuilder builder =
                SslContextBuilder.forClient().sslProvider(SslProvider.JDK).protocols(PROTOCOLS);
        if (options.authorities().isPresent()) {
            builder.trustManager(PemFile.read(options.authorities().get()).certificates());
        }
        if (options.own().isPresent()) {
            Identity own = options.own().get().read();
            builder.keyManager(own.key(), own.chain());
        }
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }

    /** Creates the TLS handler for one connection. It must precede the handlers that read and write frames. */
    SslHandler newHandler(ByteBufAllocator allocator, ServerAddress server) {
        try {
            context.refresh();
        } catch (PemException e) {
            LOG.warn("{}. Continuing with the previously loaded TLS files", e.getMessage());
        }
        SslHandler handler = context.current().newHandler(allocator, server.host(), server.port());
        // Set on the engine, because the builder of older Netty versions lacks this option. Netty 4.1 does not verify
        // host names by default, and 4.2 does. Some JDKs ignore null here, so "" turns the check off.
        SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(hostNameVerification ? "HTTPS" : "");
        handler.engine().setSSLParameters(parameters);
        handler.setHandshakeTimeoutMillis(0); // Connector's timeout covers the handshake
        handler.setCloseNotifyFlushTimeout(CLOSE_NOTICE_MILLIS_MAX, TimeUnit.MILLISECONDS);
        return handler;
    }
}
