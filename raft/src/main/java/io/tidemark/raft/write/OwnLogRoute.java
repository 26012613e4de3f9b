package io.tidemark.raft.write;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.entity.Task;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader's route: appends a batch to the local Raft log, but only in the term for which the batch was built. */
public final class OwnLogRoute implements ProposalRoute {

    private static final Logger LOG = LoggerFactory.getLogger(OwnLogRoute.class);

    private final Node node;
    private final ExecutorService failures;

    public OwnLogRoute(Node node, ExecutorService failures) {
        this.node = node;
        this.failures = failures;
    }

    @Override
    public void propose(ProposedBatch batch) {
        ProposalClosure closure = new ProposalClosure(batch, failures);
        try {
            node.apply(new Task(ByteBuffer.wrap(batch.encoded()), closure, batch.term()));
        } catch (IllegalStateException e) {
            LOG.debug("the Raft node is shutting down and accepts no entries", e);
            batch.lost("this node is stopping");
        }
    }
}
