package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.NodeNames;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * F41: members return under their names with new IP addresses, and DNS learns of them only after they have started. The
 * old address disappears first, so the other nodes' connections to it are not closed.
 */
final class ChangedAddress implements Fault {

    private static final Duration READY_WITHIN = Duration.ofSeconds(3);

    private final VariantDeck<Variant> variants = VariantDeck.hardestFirst(List.of(Variant.values()));

    private @Nullable NodeNames prepared;

    private enum Variant {
        /** The leader moves, and its name still points to the old address. */
        OUTDATED_RECORD,
        /** A follower moves, and its name does not resolve. */
        MISSING_RECORD,
        /** All nodes move, and no name resolves when they start. */
        ALL_MISSING
    }

    @Override
    public String id() {
        return "F41";
    }

    @Override
    public String title() {
        return "members return with new IP addresses";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.NETWORK, Requirement.MOUNT);
    }

    @Override
    public int quickRounds() {
        return Variant.values().length;
    }

    @Override
    public void prepare(Stage stage) throws IOException {
        prepared = stage.closeAtEnd(new NodeNames(
                stage.network(), stage.cluster(), stage.directory().resolve("dns")));
        stage.cluster().set("raftListenAddress", "0.0.0.0");
    }

    @Override
    public void strike(Round round) throws Exception {
        NodeNames names = Objects.requireNonNull(prepared);
        Variant variant = variants.deal(round.random());
        ClusterNode leader = round.cluster().awaitAllFollow();
        List<ClusterNode> moved = switch (variant) {
            case OUTDATED_RECORD -> List.of(leader);
            case MISSING_RECORD -> List.of(round.anyOf(round.cluster().others(leader)));
            case ALL_MISSING -> round.cluster().nodes();
        };
        Witness before = Witness.commit(round, leader);
        round.faultBegins();
        for (ClusterNode node : moved) {
            if (variant != Variant.OUTDATED_RECORD) {
                names.withdraw(node);
            }
            round.prove("%s moved to %s".formatted(node, names.move(node)));
            node.kill();
        }
        moved.forEach(ClusterNode::start);
        moved.forEach(ChangedAddress::awaitStarted);
        round.goOn(round.hold());
        for (ClusterNode node : moved) {
            round.require(node.awaitStatus().leader().isEmpty(), node + " was reached before its name resolved");
        }

        for (ClusterNode node : moved) {
            names.publish(node);
        }
        long publishedNanos = System.nanoTime();
        before.requireReadThrough(round, moved);
        Duration took = Duration.ofNanos(System.nanoTime() - publishedNanos);
        round.tell("%s: ready %d ms after the name resolved".formatted(variant, took.toMillis()));
        round.requireWithin(READY_WITHIN, took, "the first linearizable read at the new address");
    }

    /** Waits until the node has loaded its data, so that the measured time excludes the start of its JVM. */
    private static void awaitStarted(ClusterNode node) {
        await(node + " has started")
                .atMost(ClusterNode.PATIENCE)
                .until(() -> node.status()
                        .filter(status -> !status.members().isEmpty())
                        .isPresent());
    }
}
