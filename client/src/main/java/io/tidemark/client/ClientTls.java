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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client's side of TLS, made of {@link TlsOptions}. Any thread. */
final class ClientTls {

    private static final Logger LOG = LoggerFactory.getLogger(ClientTls.class);

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /**
     * How long the end of a connection waits for the network to take the notice of it. A node that takes nothing must not
     * hold up those who wait for its answers.
     */
    private static final long CLOSE_NOTICE_MILLIS_MAX = 100;

    private final FileBacked<SslContext, PemException> context;

    private ClientTls(FileBacked<SslContext, PemException> context) {
        this.context = context;
    }

    /** @throws IllegalArgumentException names the file that cannot be used, and what is wrong with it */
    static ClientTls load(TlsOptions options) {
        List<Path> files = new ArrayList<>();
        options.authorities().ifPresent(files::add);
        options.own().ifPresent(own -> files.addAll(List.of(own.certificate(), own.key())));
        try {
            return new ClientTls(FileBacked.read(files, () -> context(options)));
        } catch (PemException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static SslContext context(TlsOptions options) throws PemException {
        SslContextBuilder builder =
                SslContextBuilder.forClient().sslProvider(SslProvider.JDK).protocols(PROTOCOLS);
        // Netty's 4.1 verifies no host names unless it is told to.
        builder.endpointIdentificationAlgorithm(options.hostNameVerification() ? "HTTPS" : null);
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
            throw new IllegalStateException("this JVM cannot speak TLS", e);
        }
    }

    /** The handler of one connection, which has to come before all that read and write. */
    SslHandler newHandler(ByteBufAllocator allocator, ServerAddress server) {
        try {
            context.refresh();
        } catch (PemException e) {
            LOG.warn("{}. What was read before is used on", e.getMessage());
        }
        SslHandler handler = context.current().newHandler(allocator, server.host(), server.port());
        handler.setHandshakeTimeoutMillis(0); // Connector has a limit for all of it
        handler.setCloseNotifyFlushTimeout(CLOSE_NOTICE_MILLIS_MAX, TimeUnit.MILLISECONDS);
        return handler;
    }
}
