package io.tidemark.raft.rpc;

import com.alipay.sofa.jraft.util.Endpoint;
import io.netty.channel.Channel;
import io.tidemark.core.tls.CertificateHosts;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes requests on a TLS connection. The certificate authority (CA) has issued every certificate that gets this
 * far, but a removed node still has its certificate. So the certificate must also match a member's host. Any node may
 * request a {@link HelloReply}, which it needs before it can join. Thread-safe.
 */
final class PeerAdmission {

    private static final Logger LOG = LoggerFactory.getLogger(PeerAdmission.class);

    private final Supplier<? extends Collection<Endpoint>> members;

    /** Creates the check; {@code members} supplies the addresses of the nodes that are currently allowed. */
    PeerAdmission(Supplier<? extends Collection<Endpoint>> members) {
        this.members = members;
    }

    /** Whether to serve a request; {@code request} is its class name. */
    boolean admits(Channel connection, String request) {
        if (request.equals(HelloRequest.class.getName())) {
            return true;
        }
        X509Certificate shown = PeerTls.certificate(connection);
        if (members.get().stream().anyMatch(member -> CertificateHosts.include(shown, member.getIp()))) {
            return true;
        }
        LOG.warn(
                "rejected the node at {}: its certificate ({}) matches the host of no known member",
                connection.remoteAddress(),
                shown.getSubjectX500Principal().getName());
        return false;
    }
}
