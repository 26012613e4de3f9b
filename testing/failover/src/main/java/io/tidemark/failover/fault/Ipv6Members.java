package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.Machine;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.MemberChanges;
import io.tidemark.testkit.cluster.ReplaceCommand;
import java.util.List;

/** F39: the members have IPv6 addresses, and a follower needs the leader's snapshot. */
final class Ipv6Members implements Fault {

    private final VariantDeck<Variant> variants = VariantDeck.hardestFirst(List.of(Variant.values()));

    private enum Variant {
        /** The follower loses its data, and is removed, added and promoted. */
        ADDED,
        /** It restarts with its data. */
        RETURNS,
        /** It loses its data, and {@code member replace} brings it back. */
        REPLACED
    }

    @Override
    public String id() {
        return "F39";
    }

    @Override
    public String title() {
        return "a follower needs a snapshot over IPv6";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.NETWORK, Requirement.IPV6);
    }

    @Override
    public int quickRounds() {
        return Variant.values().length;
    }

    @Override
    public void prepare(Stage stage) {
        stage.cluster().addressMembersBy(stage.network()::addIpv6Address);
        LateNode.prepare(stage.cluster());
    }

    @Override
    public void strike(Round round) throws Exception {
        LocalCluster cluster = round.cluster();
        ClusterNode leader = cluster.awaitAllFollow();
        ClusterNode follower = round.anyOf(cluster.others(leader));
        Variant variant = variants.deal(round.random());
        round.faultBegins();
        LateNode late = LateNode.make(round, follower, ClusterNode::kill);
        Witness missed = Witness.commit(round, leader);
        switch (variant) {
            case RETURNS -> {
                follower.start();
                late.awaitInstalled(round);
            }
            case REPLACED -> {
                follower.wipe();
                new ReplaceCommand(Machine.tree(), cluster, follower).run();
            }
            case ADDED -> {
                MemberChanges changes = new MemberChanges(cluster);
                follower.wipe();
                changes.remove(follower);
                follower.start();
                changes.add(follower);
                changes.promote(follower);
            }
        }
        LateNode.prepare(cluster); // restores the follower's snapshot interval for its next start
        cluster.awaitVoter(follower);
        missed.requireReadThrough(round, List.of(follower));
        round.prove("%s: %s caught up at %s".formatted(variant, follower, follower.raftAddress()));
    }
}
