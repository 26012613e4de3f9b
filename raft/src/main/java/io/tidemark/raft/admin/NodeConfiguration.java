package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.NoOp;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the configuration through JRaft's node.
 *
 * <p>JRaft adds a voter once it has caught up, which JRaft detects from an AppendEntries response. JRaft misses a
 * response that arrives before it starts waiting, or while it restarts the wait at each election timeout. On an idle
 * cluster no further response follows, so JRaft would wait forever and reject all later changes. This class therefore
 * proposes a {@link NoOp} periodically until the change finishes.
 */
final class NodeConfiguration implements GroupConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(NodeConfiguration.class);

    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(10);

    /** Most changes take milliseconds. */
    private static final Duration BETWEEN_NO_OPS = Duration.ofMillis(500);

    private final Node node;
    private final LongSupplier clockMillis;

    /** The result of the last change, which may arrive after the caller has timed out. */
    private CompletableFuture<Status> outcome = CompletableFuture.completedFuture(Status.OK());

    /** Creates the configuration; {@code clockMillis} dates the no-op entries, which move the table's time like any other. */
    NodeConfiguration(Node node, LongSupplier clockMillis) {
        this.node = node;
        this.clockMillis = clockMillis;
    }

    @Override
    public Status addLearner(PeerId peer) throws InterruptedException {
        return change(done -> node.addLearners(List.of(peer), done));
    }

    @Override
    public Status removeLearner(PeerId peer) throws InterruptedException {
        return change(done -> node.removeLearners(List.of(peer), done));
    }

    @Override
    public Status addVoter(PeerId peer) throws InterruptedException {
        return change(done -> node.addPeer(peer, done));
    }

    @Override
    public Status removeVoter(PeerId peer) throws InterruptedException {
        return change(done -> node.removePeer(peer, done));
    }

    @Override
    public List<PeerId> respondingVoters() {
        try {
            return node.listAlivePeers();
        } catch (IllegalStateException e) {
            LOG.debug("this node is not the leader", e);
            return List.of();
        }
    }

    @Override
    public long committedIndex() {
        return node.getLastCommittedIndex();
    }

    @Override
    public boolean isChanging() {
        if (outcome.isDone()) {
            return false;
        }
        moveLogOn();
        return true;
    }

    private Status change(Consumer<Closure> request) throws InterruptedException {
        if (isChanging()) {
            return new Status(RaftError.EBUSY, "the previous change has not finished");
        }
        CompletableFuture<Status> result = new CompletableFuture<>();
        request.accept(result::complete);
        outcome = result;
        long start = System.nanoTime();
        while (System.nanoTime() - start < CHANGE_TIMEOUT.toNanos()) {
            try {
                return result.get(BETWEEN_NO_OPS.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                moveLogOn();
            } catch (ExecutionException e) {
                throw new IllegalStateException(e);
            }
        }
        return new Status(RaftError.ETIMEDOUT, "no result within %d ms", CHANGE_TIMEOUT.toMillis());
    }

    @Override
    public void moveLogOn() {
        byte[] entry = CommandCodec.encode(new NoOp(clockMillis.getAsLong()));
        try {
            node.apply(new Task(ByteBuffer.wrap(entry), status -> LOG.debug("the no-op entry failed: {}", status)));
        } catch (IllegalStateException e) {
            LOG.debug("the Raft node is shutting down and accepts no entries", e);
        }
    }
}
