package io.tidemark.raft.identity;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.rpc.HelloReply;
import io.tidemark.raft.rpc.HelloRequest;
import io.tidemark.raft.rpc.RaftRpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the running cluster members on behalf of a stopped node. */
public final class RollCall {

    private static final Logger LOG = LoggerFactory.getLogger(RollCall.class);
    /** Generous, because a new process is slow to get its first response, and missing a node could lose commits. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The caller's own timeout, which {@link RaftRpc#call} requires. The RPC timeout normally expires first. */
    private static final Duration WAIT_MAX = TIMEOUT.multipliedBy(4);

    private RollCall() {}

    /**
     * A running node.
     *
     * @param leads whether a majority confirms it as the leader
     * @param replaced the ids of the clusters that its cluster replaced, comma separated
     */
    public record Present(String nodeId, Endpoint address, String clusterId, boolean leads, String replaced) {

        /** Whether the node's cluster replaced the given cluster. */
        public boolean tookThePlaceOf(String cluster) {
            return StoredIdentity.isReplaced(cluster, replaced);
        }
    }

    /** Polls these nodes in parallel, and returns those that responded and belong to a cluster. */
    public static List<Present> call(IdentitySettings own, RaftRpc rpc, Collection<Endpoint> nodes) {
        HelloRequest request = new HelloRequest(own.nodeId(), "", own.membersText());
        Map<Endpoint, Future<HelloReply>> responses = new LinkedHashMap<>();
        nodes.forEach(node -> responses.put(
                node,
                rpc.call(node, request, HelloReply.class, TIMEOUT)
                        .orTimeout(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)));
        List<Present> present = new ArrayList<>();
        responses.forEach((node, response) -> {
            try {
                present(node, response.get()).ifPresent(present::add);
            } catch (ExecutionException e) {
                LOG.debug("no response from {}", node, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for the other nodes", e);
            }
        });
        return present;
    }

    private static Optional<Present> present(Endpoint address, HelloReply reply) {
        return reply.kind() == HelloReply.FORMED
                ? Optional.of(
                        new Present(reply.nodeId(), address, reply.clusterId(), reply.leading(), reply.replaced()))
                : Optional.empty();
    }
}
