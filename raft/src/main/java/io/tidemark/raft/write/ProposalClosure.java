package io.tidemark.raft.write;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.tidemark.raft.StoreFailure;
import io.tidemark.table.command.Command;
import java.util.concurrent.ExecutorService;

/**
 * The callback that JRaft keeps with a proposed entry. It holds the batch, so the leader does not need to decode the
 * command when it applies the entry.
 *
 * <p>Failures are reported on the store's own executor. JRaft runs these callbacks on its group executor, often
 * hundreds in a row, and responding to clients there would delay the wake-ups of its replicators.
 */
public final class ProposalClosure implements Closure {

    private final ProposedBatch batch;
    private final ExecutorService failures;

    public ProposalClosure(ProposedBatch batch, ExecutorService failures) {
        this.batch = batch;
        this.failures = failures;
    }

    public Command command() {
        return batch.command();
    }

    /** Reports that the state machine applied the command at {@code index} and changed {@code changed} positions. */
    public void applied(long index, int changed) {
        batch.applied(index, changed);
    }

    /** Reports that the state machine rejected or skipped the command. The command fails in the same way on every node. */
    public void failed(StoreFailure failure) {
        batch.failed(failure);
    }

    /**
     * Handles a failure that JRaft reports before the entry reaches the state machine. EBUSY means that the entry was
     * not appended, so the entry can be retried. With any other status, the entry might be in the log, so the outcome
     * is unknown.
     */
    @Override
    public void run(Status status) {
        failures.execute(() -> settle(status));
    }

    private void settle(Status status) {
        if (status.getRaftError() == RaftError.EBUSY) {
            batch.returned();
        } else {
            batch.lost(status.isOk() ? "Raft reported success without a log index" : status.getErrorMsg());
        }
    }
}
