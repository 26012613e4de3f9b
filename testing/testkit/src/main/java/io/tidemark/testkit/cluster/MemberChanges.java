package io.tidemark.testkit.cluster;

import io.tidemark.client.BusyException;
import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.RefusedException;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.StepAnswer;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.UnavailableException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Changes a cluster's members as an operator does: sends one step after the other to the current leader, and retries after
 * transient errors until the change is complete.
 */
public final class MemberChanges {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final LocalCluster cluster;

    public MemberChanges(LocalCluster cluster) {
        this.cluster = cluster;
    }

    /** A request to the leader. */
    @FunctionalInterface
    private interface Step {
        StepAnswer ask(TidemarkConnection leader) throws TidemarkException;
    }

    /** Receives the cluster's latest response about an incomplete change. */
    @FunctionalInterface
    private interface Listener {
        void told(String remark);
    }

    /** Adds a running node, which waits to be added, as a learner. */
    public void add(ClusterNode node) {
        carryOut("add " + node, leader -> leader.addMember(node.name(), ServerAddress.parse(node.raftAddress())));
    }

    /** Makes a learner a voter, as soon as it has caught up; adds it again if a leader change left it outside. */
    public void promote(ClusterNode node) {
        carryOut("promote " + node, leader -> leader.promoteMember(node.name()), remark -> {
            if (isOutside(remark)) {
                add(node);
            }
        });
    }

    /** Removes a voter or a learner. */
    public void remove(ClusterNode node) {
        carryOut("remove " + node, leader -> leader.removeMember(node.name()));
    }

    private static boolean isOutside(String remark) {
        return remark.contains("add it first");
    }

    private void carryOut(String name, Step step) {
        carryOut(name, step, remark -> {});
    }

    private void carryOut(String name, Step step, Listener listener) {
        long deadline = System.nanoTime() + ClusterNode.PATIENCE.toNanos();
        String told = "";
        while (System.nanoTime() < deadline) {
            try {
                StepAnswer response = once(step);
                if (response.done()) {
                    return;
                }
                told = response.remark();
            } catch (BusyException | UnavailableException | OutcomeUnknownException | RefusedException e) {
                // A rejection is transient too: it lasts while another node is missing.
                told = String.valueOf(e.getMessage());
            } catch (TidemarkException e) {
                throw new IllegalStateException(name, e);
            }
            listener.told(told);
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        throw new IllegalStateException(
                name + " was not done within " + ClusterNode.PATIENCE + "; last response: " + told);
    }

    private StepAnswer once(Step step) throws TidemarkException {
        Optional<ClusterNode> leader = cluster.leader();
        if (leader.isEmpty()) {
            return new StepAnswer(false, "there is no leader");
        }
        try (TidemarkConnection connection = leader.get().connect()) {
            return step.ask(connection);
        }
    }
}
