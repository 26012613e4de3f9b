package io.tidemark.raft.node;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.util.internal.ReferenceFieldUpdater;
import com.alipay.sofa.jraft.util.internal.Updaters;

/**
 * The last log index that a node has applied, of any kind of entry. Any thread; waits for nothing.
 *
 * <p>{@link Node#getLastAppliedLogIndex} reads the same atomic counter, but under the lock that JRaft holds while it writes
 * term and vote: a node whose disk hangs could not tell its metrics or the other members of it. JRaft has no other door to it.
 */
final class AppliedIndex {

    private static final ReferenceFieldUpdater<NodeImpl, FSMCaller> CALLER =
            Updaters.newReferenceFieldUpdater(NodeImpl.class, "fsmCaller");

    private AppliedIndex() {}

    /** @throws IllegalStateException the node has not started yet, has failed or is stopping */
    static long of(Node node) {
        if (!node.getNodeState().isActive()) {
            throw new IllegalStateException("the node is not active, state=" + node.getNodeState());
        }
        return CALLER.get((NodeImpl) node).getLastAppliedIndex();
    }
}
