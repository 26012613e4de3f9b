package io.tidemark.raft.node;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.util.internal.ReferenceFieldUpdater;
import com.alipay.sofa.jraft.util.internal.Updaters;

/**
 * Reads a node's last applied log index, of any entry type. Thread-safe; never blocks.
 *
 * <p>{@link Node#getLastAppliedLogIndex} reads the same atomic counter, but takes the lock that JRaft holds while it
 * writes the term and vote. A node with a stalled disk could then not report the index to its metrics or to other
 * members. JRaft has no other accessor, so this class uses reflection.
 */
final class AppliedIndex {

    private static final ReferenceFieldUpdater<NodeImpl, FSMCaller> CALLER =
            Updaters.newReferenceFieldUpdater(NodeImpl.class, "fsmCaller");

    private AppliedIndex() {}

    /**
     * Returns the index.
     *
     * @throws IllegalStateException if the node has not started yet, has failed or is stopping
     */
    static long of(Node node) {
        if (!node.getNodeState().isActive()) {
            throw new IllegalStateException("the node is not active, state=" + node.getNodeState());
        }
        return CALLER.get((NodeImpl) node).getLastAppliedIndex();
    }
}
