package io.tidemark.raft.identity;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.BootstrapGate;
import io.tidemark.raft.rpc.HelloReply;
import io.tidemark.raft.rpc.HelloRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Responds to hello requests with this node's identity, from before it has a cluster until it stops. Thread-safe. */
final class HelloResponder {

    private final IdentitySettings settings;
    private final BootstrapGate bootstrap;

    private volatile HelloReply standing;
    private volatile MembershipSource membership = Optional::empty;
    private volatile Supplier<List<Endpoint>> known = List::of;

    HelloResponder(IdentitySettings settings, BootstrapGate bootstrap) {
        this.bootstrap = bootstrap;
        this.settings = settings;
        this.standing = unformed(HelloReply.WAITING, "");
    }

    /** Starts reporting that this node is ready to bootstrap. The incarnation must be on disk. */
    void free(String incarnation) {
        standing = unformed(HelloReply.FREE, incarnation);
    }

    /** Starts reporting that this node is looking for a cluster. */
    void waiting() {
        standing = unformed(HelloReply.WAITING, "");
    }

    /** Starts reporting this identity, which must be on disk. The node's storage may not be verified yet. */
    void formed(StoredIdentity identity) {
        bootstrap.clusterExists(identity.clusterId());
        standing = HelloReply.formed(
                settings.nodeId(),
                identity.incarnation(),
                identity.clusterId(),
                BootstrapMember.text(identity.bootstrapMembers()),
                identity.replaced(),
                identity.initialFormatLevel());
    }

    void respondWith(MembershipSource source, Supplier<List<Endpoint>> knownMembers) {
        membership = source;
        known = knownMembers;
    }

    HelloReply respond(HelloRequest request) {
        HelloReply present = standing;
        if (present.kind() == HelloReply.FORMED) {
            return membership
                    .confirmedMembership()
                    .map(confirmed -> present.leading(text(confirmed.voters()), text(confirmed.learners())))
                    .orElseGet(() -> present.knowing(text(known.get())));
        }
        if (present.kind() == HelloReply.FREE && !request.members().equals(settings.membersText())) {
            return unformed(HelloReply.WRONG, present.incarnation());
        }
        return present.kind() == HelloReply.FREE && bootstrap.isRequested() ? present.requestingForm() : present;
    }

    private HelloReply unformed(int kind, String incarnation) {
        return HelloReply.unformed(kind, settings.nodeId(), incarnation, settings.membersText());
    }

    private static String text(List<Endpoint> addresses) {
        return addresses.stream().map(Endpoint::toString).collect(Collectors.joining(","));
    }
}
