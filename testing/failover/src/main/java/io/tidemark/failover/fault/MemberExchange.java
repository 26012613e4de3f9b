package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.OwnThread;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Cut;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.MemberChanges;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * F23 and F23b: a new node replaces a voter, which may be the leader. During one of the changes the leader dies (in most
 * rounds of F23) or a node is partitioned, and the same command resumes. The removed node disrupts no other node, even after
 * a restart. The first three rounds replace the nodes that bootstrapped the cluster.
 */
final class MemberExchange implements Fault {

    /** How long a node is dead or partitioned: long enough for an election. */
    private static final Duration AWAY = Duration.ofSeconds(1);

    /** The time in which a removed node would start a term if it could. */
    private static final Duration REMOVED = Duration.ofSeconds(1);

    /** The approximate duration of a change. */
    private static final int CHANGE_MILLIS = 40;

    private static final int COMMITS_BETWEEN = 50;

    private static final List<String> FIRST_NODES = List.of("n1", "n2", "n3");

    private final Mishap mishap;
    private final VariantDeck<Marred> variants;

    MemberExchange(Mishap mishap) {
        this.mishap = mishap;
        this.variants = VariantDeck.hardestFirst(
                mishap == Mishap.LEADER_DIES
                        ? List.of(Marred.PROMOTE, Marred.REMOVE, Marred.ADD, Marred.NONE)
                        : List.of(Marred.PROMOTE, Marred.REMOVE, Marred.ADD));
    }

    /** The fault that is injected during a change. */
    enum Mishap {
        LEADER_DIES,
        NODE_CUT_OFF
    }

    /** The change during which the fault is injected. */
    private enum Marred {
        ADD,
        PROMOTE,
        REMOVE,
        NONE
    }

    @Override
    public String id() {
        return mishap == Mishap.LEADER_DIES ? "F23" : "F23b";
    }

    @Override
    public String title() {
        return mishap == Mishap.LEADER_DIES
                ? "voter replaced with a new node while the leader is killed"
                : "voter replaced with a new node while a node is partitioned";
    }

    @Override
    public List<Requirement> requirements() {
        return mishap == Mishap.LEADER_DIES ? List.of() : List.of(Requirement.NETWORK, Requirement.NFTABLES);
    }

    @Override
    public int quickRounds() {
        return mishap == Mishap.LEADER_DIES ? FIRST_NODES.size() : 1;
    }

    @Override
    public Optional<Duration> quickElectionTimeout() {
        return mishap == Mishap.LEADER_DIES ? Optional.of(Duration.ofSeconds(1)) : Optional.empty();
    }

    @Override
    public void strike(Round round) throws Exception {
        LocalCluster cluster = round.cluster();
        MemberChanges changes = new MemberChanges(cluster);
        ClusterNode leader = cluster.awaitAllFollow();
        InvalidChanges.requireRejected(round, leader);
        ClusterNode old = chooseOld(round, leader);
        boolean ofLeader = old == leader;
        Marred marred = variants.deal(round.random());
        ClusterNode fresh = cluster.newcomer(round.anyOf(cluster.others(old)), old);
        // The two that share a host would be cut off together, and leave no majority.
        ClusterNode alone = round.anyOf(cluster.others(old, fresh));
        round.faultBegins();
        fresh.start();
        awaitNoMember(fresh);
        change(round, marred == Marred.ADD, alone, () -> changes.add(fresh));
        change(round, marred == Marred.PROMOTE, alone, () -> changes.promote(fresh));
        change(round, marred == Marred.REMOVE, alone, () -> changes.remove(old));
        cluster.giveUp(old);
        round.prove("%s replaced %s, %s".formatted(fresh, old, ofLeader ? "the leader" : "a follower"));
        requireThatItDisturbsNobody(round, old);
        requireMembers(cluster);
        round.healed();
    }

    /** Makes the change, and injects the fault during it if requested. */
    private void change(Round round, boolean marred, ClusterNode alone, Runnable change) throws Exception {
        if (marred) {
            ClusterNode leader = round.cluster().awaitLeader(); // first: it takes longer than most changes
            CompletableFuture<Void> command = OwnThread.run(change);
            round.goOn(Duration.ofMillis(round.random().nextInt(CHANGE_MILLIS)));
            switch (mishap) {
                case LEADER_DIES -> kill(round, leader, command);
                case NODE_CUT_OFF -> cutOff(round, alone, command);
            }
            command.get(ClusterNode.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } else {
            change.run();
        }
        round.load().awaitAcknowledged(COMMITS_BETWEEN);
    }

    private static void kill(Round round, ClusterNode leader, CompletableFuture<Void> command) throws Exception {
        leader.kill();
        round.prove("%s, the leader, died %s a change".formatted(leader, command.isDone() ? "after" : "in"));
        round.goOn(AWAY);
        leader.start();
    }

    private static void cutOff(Round round, ClusterNode node, CompletableFuture<Void> command) throws Exception {
        try (Cut cut = round.network().isolate(node)) {
            String when = command.isDone() ? "after" : "in";
            round.goOn(AWAY);
            round.require(cut.dropped() > 0, "no packet was dropped");
            round.prove("%s %s a change".formatted(cut, when));
        }
    }

    /** Chooses the leader first, then the other first nodes, then any node. */
    private static ClusterNode chooseOld(Round round, ClusterNode leader) {
        List<ClusterNode> nodes = round.cluster().nodes();
        List<ClusterNode> first =
                nodes.stream().filter(node -> FIRST_NODES.contains(node.name())).toList();
        if (first.isEmpty()) {
            return round.random().nextBoolean()
                    ? leader
                    : round.anyOf(round.cluster().others(leader));
        }
        return first.equals(nodes) ? leader : round.anyOf(first);
    }

    private static void requireThatItDisturbsNobody(Round round, ClusterNode removed) throws Exception {
        ElectionWatch elections = ElectionWatch.begin(round);
        awaitNoMember(removed);
        round.goOn(REMOVED);
        stop(round, removed);

        removed.start();
        awaitNoMember(removed);
        try (TidemarkConnection connection = removed.connect()) {
            long revision = connection.commit(new Position(PositionKey.of("", "removed", "group", 0), 1));
            round.require(false, "the removed %s acknowledged a commit at revision %d".formatted(removed, revision));
        } catch (UnavailableException e) {
            round.prove("the removed %s rejected a commit after a restart".formatted(removed));
        }
        elections.requireAtMost(0);
        stop(round, removed);
        ClusterNode.deleteTree(removed.data());
    }

    private static void awaitNoMember(ClusterNode node) {
        await(node + " reports that it is not a member")
                .atMost(ClusterNode.PATIENCE)
                .until(() -> node.awaitStatus().trouble().stream()
                        .anyMatch(line -> line.contains("this node is not a member of its cluster")));
    }

    private static void stop(Round round, ClusterNode node) {
        int code = node.stop();
        round.require(code == 0, node + " exited with code " + code + ", expected 0");
    }

    private static void requireMembers(LocalCluster cluster) {
        List<NodeStatusBody.Member> expected = cluster.nodes().stream()
                .map(node -> new NodeStatusBody.Member(
                        node.name(), node.raftAddress(), node.address().toString(), true))
                .sorted(Comparator.comparing(NodeStatusBody.Member::name))
                .toList();
        for (ClusterNode node : cluster.nodes()) {
            await("all members by name, at " + node)
                    .atMost(ClusterNode.PATIENCE)
                    .until(() -> node.awaitStatus().members().equals(expected));
        }
    }
}
