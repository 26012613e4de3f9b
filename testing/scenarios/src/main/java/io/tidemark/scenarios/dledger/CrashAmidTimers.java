package io.tidemark.scenarios.dledger;

import io.tidemark.scenarios.progress.ProgressScenario;
import io.tidemark.scenarios.replicated.DLedgerGroup;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.message.MessageConst;

/**
 * A DLedger member is killed while timer messages arrive, the newest of them beyond DLedger's saved committed position.
 *
 * @param cutsQueues whether the queues have a checkpoint, without which the recovery of 5.5.1 cuts nothing
 */
public record CrashAmidTimers(boolean cutsQueues) implements Scenario {

    /** The timers' checkpoint is up to a second old, and on a busy machine two. */
    private static final int UNSAVED_MAX = 4;

    @Override
    public String name() {
        return cutsQueues ? "dledger-timers-cut" : "dledger-timers";
    }

    @Override
    public String description() {
        return "a DLedger member crashes while timer messages arrive" + (cutsQueues ? ", and its queues are cut" : "");
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Sides<Tally> tallies = stage.sideBySide(this::crash);
        stage.report().compare(name(), tallies);
        int stock = tallies.stock().duplicates();
        int plugin = tallies.plugin().duplicates();
        stage.report()
                .require(
                        "repeated: stock %d, plug-in %d".formatted(stock, plugin),
                        plugin <= Math.max(stock, UNSAVED_MAX));
    }

    private Tally crash(Side side) throws Exception {
        DLedgerGroup group = new DLedgerGroup(side, Distribution.V5_5_1, 1, members -> {
            ProgressScenario.enableTimers(members.get(0));
            members.get(0).set("flushConsumeQueueThoroughInterval", cutsQueues ? 1_000 : 600_000);
        });
        Broker member = group.leader();
        side.meet();
        Instant due = Instant.now().plusSeconds(30);
        Map<String, String> timer = Map.of(MessageConst.PROPERTY_TIMER_DELIVER_MS, Long.toString(due.toEpochMilli()));
        List<Long> sent = new ArrayList<>(group.send(side.topic(), cutsQueues ? 400 : 4, timer));
        // DLedger saves its committed position every 3 s.
        Instant kill = member.awaitWrite(member.store().resolve("dledger-n0/checkpoint"))
                .plusMillis(2_200);
        sent.addAll(group.send(side.topic(), cutsQueues ? 0 : 25, timer));
        while (Instant.now().isBefore(kill)) {
            Thread.sleep(400);
            sent.addAll(group.send(side.topic(), 1, timer));
        }
        member.kill();
        side.stage()
                .report()
                .fault(
                        side.name() + ": the kill precedes the due time",
                        Instant.now().isBefore(due));
        side.meet();

        DLedgerGroup.start(member);
        Trial.holdsWithin(
                Duration.ofSeconds(side.hasPlugin() ? 90 : 30),
                Duration.ofSeconds(1),
                () -> Traffic.copies(member, side.topic(), Traffic.QUEUES).containsAll(sent));
        // A repeat is due in the same second.
        Thread.sleep(3_000);
        return Tally.of(sent, Traffic.copies(member, side.topic(), Traffic.QUEUES));
    }
}
