package io.tidemark.raft.identity;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.rpc.HelloReply;
import io.tidemark.raft.rpc.HelloRequest;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.raft.thread.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out, for a node that is not going to start, which others run and belong to a cluster. */
public final class RollCall {

    private static final Logger LOG = LoggerFactory.getLogger(RollCall.class);
    /** Long: the first answer comes slowly to a process that has just begun, and to miss one may cost commits. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The bound of who waits, see {@link RaftRpc#call}; the other one comes first. */
    private static final Duration WAIT_MAX = TIMEOUT.multipliedBy(2);

    private RollCall() {}

    /**
     * A node that runs.
     *
     * @param leads whether a majority follows it
     * @param replaced the ids of the clusters that its own took the place of, comma separated
     */
    public record Present(String nodeId, Endpoint address, String clusterId, boolean leads, String replaced) {

        /** Whether its cluster goes on with the offsets of this one. */
        public boolean tookThePlaceOf(String cluster) {
            return StoredIdentity.isReplaced(cluster, replaced);
        }
    }

    /** Asks these nodes, all at once, and returns those that answered and belong to a cluster. */
    public static List<Present> call(IdentitySettings own, RaftRpc rpc, Collection<Endpoint> nodes) {
        HelloRequest request = new HelloRequest(own.nodeId(), "", own.membersText());
        List<Callable<Optional<Present>>> questions = new ArrayList<>();
        for (Endpoint node : nodes) {
            questions.add(() -> present(
                    node,
                    rpc.call(node, request, HelloReply.class, TIMEOUT)
                            .get(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)));
        }
        ExecutorService callers = Threads.pool("roll-call", Math.max(1, nodes.size()));
        List<Present> present = new ArrayList<>();
        try {
            for (Future<Optional<Present>> answer : callers.invokeAll(questions)) {
                try {
                    answer.get().ifPresent(present::add);
                } catch (ExecutionException e) {
                    LOG.debug("no answer", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while others were asked", e);
        } finally {
            callers.shutdown();
        }
        return present;
    }

    private static Optional<Present> present(Endpoint address, HelloReply reply) {
        return reply.kind() == HelloReply.FORMED
                ? Optional.of(
                        new Present(reply.nodeId(), address, reply.clusterId(), reply.leading(), reply.replaced()))
                : Optional.empty();
    }
}
