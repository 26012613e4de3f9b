package io.tidemark.scenarios.failures;

import static io.tidemark.scenarios.rocketmq.Distribution.V5_3;
import static io.tidemark.scenarios.safety.Repeats.NONE;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.fault.Link;
import io.tidemark.scenarios.fault.PowerSupply;
import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.message.MessageConst;

/** A fixed master fails, the group continues on the slave, and the master returns. */
final class SlaveReads {

    private static final Replication REPLICATION = new Replication.MasterAndSlave(false, V5_3, Intervals.DEFAULT);

    /** The events on one side. The brokers have not been started. */
    private interface Script {
        Received run(SlaveReads side) throws Exception;
    }

    private final Trial trial;
    private final Broker master;
    private final Broker slave;
    private final Link replication;

    private SlaveReads(Trial trial) throws IOException {
        this.trial = trial;
        List<Broker> members = REPLICATION.installMembers(trial.side());
        master = members.get(0);
        slave = members.get(1);
        replication = trial.side().stage().own(new Link(master.replicationPort()));
    }

    static List<Scenario> all() {
        return List.of(
                scenario("power-cut", "the master loses power", SlaveReads::powerCut),
                scenario("cut-off-master", "the master is cut off and later rebooted", SlaveReads::cutOff),
                scenario("slow-stop", "the master takes over 20 s to stop", SlaveReads::slowStop));
    }

    private static Scenario scenario(String name, String failure, Script script) {
        return new SafetyScenario(
                name,
                failure + "; the group reads the slave until the master returns",
                NONE,
                REPLICATION::startStage,
                trial -> script.run(new SlaveReads(trial)));
    }

    private Received powerCut() throws Exception {
        PowerSupply power = new PowerSupply(master);
        begin();
        awaitFlushed();
        // RocketMQ flushes so few bytes only after 10 s.
        trial.checkpointUnrelated(master);
        trial.sendUnrelated(master);
        long lost = power.cut();
        trial.report().fault(trial.side().name() + ": the log loses " + lost + " bytes", lost > 0);
        readSlave();
        return returnToMaster();
    }

    private Received cutOff() throws Exception {
        PowerSupply power = new PowerSupply(master);
        List<Link> links = new ArrayList<>(trial.side().linkToTidemark(master));
        links.add(replication);
        begin();
        awaitFlushed();
        links.forEach(Link::cut);
        // The master goes on saving its old offsets.
        master.awaitOffsetFlush();
        master.awaitOffsetFlush();
        readSlave();
        power.cut();
        links.forEach(Link::reset);
        return returnToMaster();
    }

    private Received slowStop() throws Exception {
        master.set("enableShutdownGracefully", true);
        // Each of the broker's two ports waits this long.
        master.set("shutdownWaitTimeSeconds", 10);
        master.set("messageDelayLevel", "17s");
        begin();
        // This message falls due late in the stop, and changes the files that the broker saves last.
        trial.sendUnrelated(master, Map.of(MessageConst.PROPERTY_DELAY_TIME_LEVEL, "1"));
        Instant start = Instant.now();
        master.stop();
        long seconds = Duration.between(start, Instant.now()).toSeconds();
        trial.report().require(trial.side().name() + ": the stop takes " + seconds + " s", seconds >= 20);
        readSlave();
        return returnToMaster();
    }

    private void begin() throws IOException {
        trial.begin(master, MESSAGES, EARLY);
        master.admin().advertiseReplicationPort(replication.port());
        slave.launch();
        slave.awaitStarted();
        trial.side().createTopicAndGroup(slave);
        slave.awaitLogOf(master);
        trial.advance(master, 2 * EARLY);
    }

    private void awaitFlushed() {
        master.process()
                .await(
                        master + " has flushed its log",
                        () -> "0 B".equals(master.admin().runtimeInfo().get("remainHowManyDataToFlush")));
    }

    private void readSlave() throws IOException, InterruptedException {
        trial.group().consumeOnSlave(slave, LATE);
        trial.check("the commits on the slave reach Tidemark", () -> trial.awaitInTidemark(slave, LATE));
    }

    private Received returnToMaster() throws IOException, InterruptedException {
        master.launch();
        master.awaitListening();
        return trial.finish(master);
    }
}
