package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.disk.LossyDisks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * F13: one, two or all nodes lose power at a random moment, and with it all unsynced data. No acknowledged commit may be
 * lost. With {@code sync=false} the same run must find a violation, which proves that the check works.
 */
final class PowerCut implements Fault {

    /** Few enough that no snapshot intervenes, which would record the log's length. */
    private static final int COMMITS_NOT_FSYNCED = 50;

    /** How many nodes keep their power: their disks hide what the others have lost. */
    private final VariantDeck<Integer> spared = VariantDeck.hardestFirst(List.of(0, 1, 2));

    private final boolean sync;
    private @Nullable LossyDisks disks;

    /** @param sync what tidemark.conf says */
    PowerCut(boolean sync) {
        this.sync = sync;
    }

    @Override
    public String id() {
        return sync ? "F13" : "F13-unsynced";
    }

    @Override
    public String title() {
        return sync ? "power cut of one, two or all nodes" : "power cut of all nodes with sync=false: loses commits";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.LOOP_DEVICE);
    }

    @Override
    public void prepare(Stage stage) throws IOException {
        LossyDisks inserted = stage.closeAtEnd(new LossyDisks(stage.directory()));
        for (ClusterNode node : stage.cluster().nodes()) {
            inserted.insert(node);
        }
        disks = inserted;
        stage.cluster().set("sync", Boolean.toString(sync));
        if (sync) {
            // Frequent enough that many cuts interrupt a write of the file.
            stage.cluster().set("flushConsumerOffsetInterval", "500");
        }
    }

    @Override
    public void strike(Round round) throws Exception {
        LossyDisks inserted = inserted();
        List<ClusterNode> nodes = new ArrayList<>(round.cluster().nodes());
        Collections.shuffle(nodes, round.random());
        ClusterNode leader = round.cluster().awaitLeader();
        List<ClusterNode> cut = sync ? nodes.subList(spared.deal(round.random()), nodes.size()) : nodes;
        round.goOn(round.hold().multipliedBy(round.random().nextInt(1000)).dividedBy(1000));
        if (!sync) {
            nodes.forEach(inserted::flush);
            round.load().awaitAcknowledged(COMMITS_NOT_FSYNCED);
        }
        int forgot;
        LastWords lastWords = LastWords.begin(round);
        try {
            round.faultBegins();
            forgot = inserted.cutPower(cut);
        } finally {
            lastWords.end();
        }
        round.prove("%s lost power, leader was %s; %d disks lost a file that was not fsynced"
                .formatted(cut, leader, forgot));
        round.require(forgot == cut.size(), "only " + forgot + " disks lost data that was not fsynced");
        cut.forEach(ClusterNode::start);
        round.cluster().awaitFollows(cut);
    }

    private LossyDisks inserted() {
        if (disks == null) {
            throw new IllegalStateException("the fault was injected before it was prepared");
        }
        return disks;
    }
}
