package io.tidemark.raft.rpc;

import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.StoreSettings.BindAddress;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.start.StartCancelledException;
import io.tidemark.raft.start.Trouble;
import io.tidemark.raft.start.Troubles;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the local IP address to which a starting node binds its Raft port, and explains an unusable one. Blocks. */
public final class ListenAddress {

    private static final Logger LOG = LoggerFactory.getLogger(ListenAddress.class);

    /** How long a name may be missing or outdated. A container's DNS record often appears after its process starts. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofMillis(250);

    private static final String SUBJECT = "raft.listen";

    private static final String REMEDY = "set raftListenAddress to an address of this host, or to 0.0.0.0";

    private final StoreSettings settings;
    private final BindAddress configured;
    private final PeerNames.Resolver resolver;

    public ListenAddress(StoreSettings settings) {
        this(settings, InetAddress::getAllByName);
    }

    ListenAddress(StoreSettings settings, PeerNames.Resolver resolver) {
        this.settings = settings;
        this.configured = settings.raftListenAddress();
        this.resolver = resolver;
    }

    /**
     * Returns the address, waiting for a name that does not point to this host yet. Raises a warning while it waits,
     * and if the other members cannot reach the address.
     */
    public BindAddress await(Troubles troubles) throws IOException, StartCancelledException {
        InetAddress address = awaitLocal(troubles);
        troubles.withdraw(SUBJECT);
        if (address.isLoopbackAddress() && !PeerNames.isLiteral(configured.host())) {
            warnOfRemoteMembers(address, troubles);
        }
        return new BindAddress(address.getHostAddress(), configured.port());
    }

    /** Fails unless the address belongs to this host now. Does not wait, and leaves the port alone. */
    public void requireLocal() throws IOException {
        try {
            local();
        } catch (BindException e) {
            throw cannotListen(e);
        }
    }

    private IOException cannotListen(BindException cause) {
        return new IOException("cannot listen on raftAddress=" + configured + ": " + cause.getMessage(), cause);
    }

    private InetAddress awaitLocal(Troubles troubles) throws IOException, StartCancelledException {
        long deadline = System.nanoTime() + WAIT_MAX.toNanos();
        while (true) {
            try {
                return local();
            } catch (BindException e) {
                if (PeerNames.isLiteral(configured.host()) || System.nanoTime() - deadline >= 0) {
                    throw cannotListen(e);
                }
                String line = "waiting: to open the Raft port, " + e.getMessage();
                if (!troubles.isReported(SUBJECT)) {
                    LOG.warn("{}", line);
                }
                troubles.report(SUBJECT, line);
            }
            pause();
        }
    }

    private InetAddress local() throws IOException {
        String host = configured.host();
        InetAddress address;
        try {
            address = resolver.lookUp(host)[0];
        } catch (UnknownHostException e) {
            throw unusable(host + " does not resolve. Correct the name or its DNS record, or " + REMEDY, e);
        }
        try (Socket probe = new Socket()) {
            probe.bind(new InetSocketAddress(address, 0));
        } catch (BindException e) {
            String subject =
                    PeerNames.isLiteral(host) ? host : host + " resolves to " + address.getHostAddress() + ", which";
            throw unusable(subject + " is not an address of this host. Behind NAT or a Service, " + REMEDY, e);
        }
        return address;
    }

    private static BindException unusable(String message, IOException cause) {
        BindException failure = new BindException(message);
        failure.initCause(cause);
        return failure;
    }

    private void warnOfRemoteMembers(InetAddress loopback, Troubles troubles) {
        List<String> remote = settings.members().stream()
                .filter(member -> !member.nodeId().equals(settings.nodeId()) && !isLoopback(member.host()))
                .map(MemberAddress::nodeId)
                .toList();
        if (!remote.isEmpty()) {
            String line = troubles.line(new Trouble.LoopbackName(configured.host(), loopback.getHostAddress(), remote));
            LOG.warn("{}", line);
            troubles.report(SUBJECT, line);
        }
    }

    private boolean isLoopback(String host) {
        try {
            return resolver.lookUp(host)[0].isLoopbackAddress();
        } catch (UnknownHostException e) {
            LOG.debug("host={} does not resolve, so it counts as another host", host, e);
            return false;
        }
    }

    private static void pause() throws StartCancelledException {
        try {
            Thread.sleep(PAUSE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartCancelledException();
        }
    }
}
