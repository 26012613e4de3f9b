package io.tidemark.raft.recovery;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.storage.LastTable;
import io.tidemark.table.TableSummary;
import io.tidemark.table.stopped.BootstrapPlan;
import io.tidemark.table.stopped.BootstrapPlan.Standing;
import io.tidemark.table.stopped.OfflineBootstrap;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;

/** A prepared bootstrap of a single-node cluster on a stopped node, from existing offsets. */
public final class SingleNodeBootstrap implements OfflineBootstrap {

    /** The command whose offsets come from the node's own snapshot and log. */
    public static final String RECOVER = "recover";

    private final StoppedNode node;
    private final LastTable offsets;
    private final BootstrapPlan plan;
    private final String command;

    /**
     * Creates the plan without changing anything.
     *
     * @param command the command's name, for the {@link io.tidemark.raft.identity.BootstrapRecord}
     * @param clusterId the cluster that the offsets came from
     * @param address the node's address in that cluster
     * @param otherVoters that cluster's other voters
     * @param objection why the bootstrap must not run and what to do, or ""
     */
    public SingleNodeBootstrap(
            String command,
            StoppedNode node,
            LastTable offsets,
            String clusterId,
            Endpoint address,
            List<Endpoint> otherVoters,
            Standing standing,
            String objection) {
        TableSummary summary = offsets.table().summary();
        this.command = command;
        this.node = node;
        this.offsets = offsets;
        this.plan = new BootstrapPlan(
                node.nodeId(),
                node.directory().root().toString(),
                clusterId,
                offsets.index(),
                offsets.term(),
                summary.timeMillis(),
                summary.positions(),
                HexFormat.of().toHexDigits(summary.hash()),
                otherVoters.stream().map(Endpoint::toString).toList(),
                standing,
                objection,
                node.finishedBootstrap(),
                address.toString());
    }

    /** Inspects a stopped node and plans its bootstrap. */
    @FunctionalInterface
    public interface Preparation {
        SingleNodeBootstrap prepare(StoppedNode node) throws StoreStartException, IOException;
    }

    /** Prepares a bootstrap. The node's directory stays locked until the result is closed. */
    public static OfflineBootstrap prepare(StoreSettings settings, boolean execute, Preparation preparation)
            throws IOException {
        try {
            StoppedNode node = new StoppedNode(settings, execute);
            try {
                return preparation.prepare(node);
            } catch (Throwable e) {
                node.close();
                throw e;
            }
        } catch (DamagedStorageException e) {
            throw new IOException(
                    e.file() + " cannot be used: " + e.corruption()
                            + ". Nothing was changed. You can restore any node's consumerOffset.json as a"
                            + " backup if it passes 'tidemark verify'.",
                    e);
        } catch (StoreStartException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public BootstrapPlan plan() {
        return plan;
    }

    @Override
    public String carryOut(String reason) throws IOException {
        try {
            return command.equals(RECOVER)
                    ? node.bootstrapper().bootstrapFromOwnLog(offsets, plan.clusterId(), command, reason)
                    : node.bootstrapper().bootstrap(offsets, plan.clusterId(), command, reason);
        } catch (StoreStartException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        node.close();
    }
}
