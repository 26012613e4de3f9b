package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import io.tidemark.core.command.CommandCodec;
import io.tidemark.core.command.NoOp;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the configuration through JRaft's node.
 *
 * <p>JRaft makes a node a voter when it has caught up, and notices that by an answer of the node to something from the
 * log. An answer that comes before JRaft waits for it is lost, and so is one that comes while it begins to wait anew,
 * as it does each election timeout. While nobody commits no other follows: JRaft would wait forever, and refuse every
 * further change. So the log goes on by a {@link NoOp} as long as a change has no outcome.
 */
final class NodeConfiguration implements GroupConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(NodeConfiguration.class);

    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(10);

    /** Most changes take milliseconds. */
    private static final Duration BETWEEN_NO_OPS = Duration.ofMillis(500);

    private final Node node;

    /** The outcome of the last change, which may come after nobody waits for it any more. */
    private CompletableFuture<Status> outcome = CompletableFuture.completedFuture(Status.OK());

    NodeConfiguration(Node node) {
        this.node = node;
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
    public List<PeerId> answeringVoters() {
        try {
            return node.listAlivePeers();
        } catch (IllegalStateException e) {
            LOG.debug("This node leads no longer", e);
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
            return new Status(RaftError.EBUSY, "the change before has no outcome yet");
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
        return new Status(RaftError.ETIMEDOUT, "no outcome within %d ms", CHANGE_TIMEOUT.toMillis());
    }

    @Override
    public void moveLogOn() {
        byte[] entry = CommandCodec.encode(new NoOp(System.currentTimeMillis()));
        try {
            node.apply(new Task(ByteBuffer.wrap(entry), status -> LOG.debug("The log did not go on: {}", status)));
        } catch (IllegalStateException e) {
            LOG.debug("The node takes no entries", e);
        }
    }
}
