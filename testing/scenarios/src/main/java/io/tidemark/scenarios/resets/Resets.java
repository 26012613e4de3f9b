package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.safety.Repeats.AS_STOCK;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.SingleRequest;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Journal;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** An operator resets a group, under conditions in which the plug-in could block or lose the reset. */
public final class Resets {

    /** A push consumer pauses for 10 s after a reset that the broker passes on to it. */
    private static final Duration REPLAY_TIMEOUT = Duration.ofSeconds(30);

    private static final int PUSHED_MESSAGES = 200;

    private Resets() {}

    public static List<SafetyScenario> all() {
        return List.of(
                new SafetyScenario(
                        "mqadmin-reset",
                        "mqadmin resetOffsetByTime on RocketMQ " + Distribution.V4_9.version()
                                + " while Tidemark is down",
                        AS_STOCK,
                        Resets::byMqadmin),
                new SafetyScenario(
                        "setting-changed",
                        "useServerSideResetOffset is turned off at run time, and a running consumer is reset",
                        AS_STOCK,
                        Resets::afterSettingChange));
    }

    private static Received byMqadmin(Trial trial) throws Exception {
        Side side = trial.side();
        JavaRuntime java = JavaRuntime.find(8);
        Broker broker = trial.begin(side.broker("broker", Distribution.V4_9, java), MESSAGES, LATE);
        side.stage().nameServer().awaitMaster(side.topic(), broker);
        trial.withPlugin(trial.tidemark().cluster()::killAll);

        JavaProcess mqadmin = side.stage()
                .own(new Installation(side.directory().resolve("mqadmin"), Distribution.V4_9, java)
                        .start(
                                List.of(),
                                "org.apache.rocketmq.tools.command.MQAdminStartup",
                                "resetOffsetByTime",
                                "--namesrvAddr=" + side.stage().nameServer().address(),
                                "--group=" + side.group(),
                                "--topic=" + side.topic(),
                                "--timestamp=1"));
        // mqadmin exits with code 0 even if it fails.
        mqadmin.awaitExit();
        side.stage().report().check(side.name() + ": mqadmin resets all queues without an error", () -> {
            Report.requireEqual("offsets", broker.admin().offsets(side.topic(), side.group()), IdleGroup.allAt(0));
            Report.requireEqual(
                    "errors",
                    mqadmin.printed().stream()
                            .filter(line -> line.contains("Exception"))
                            .toList(),
                    List.of());
        });
        trial.check("a consumer's synchronous commit still fails", () -> requireCommitFails(side, broker));

        trial.withPlugin(trial.tidemark().cluster()::start);
        broker.awaitAttachedIfConfigured();
        trial.letPublish(broker);
        return trial.finish(broker);
    }

    /** Uses a connection of its own, which has sent no administrative request. */
    private static void requireCommitFails(Side side, Broker broker) throws IOException {
        broker.admin().createGroup("probe");
        broker.admin().pull(side.topic(), "probe", 0, EARLY, 1, true);
        Map<String, ?> fields =
                Map.of("topic", side.topic(), "consumerGroup", "probe", "queueId", 0, "commitOffset", LATE);
        RemotingCommand response = new SingleRequest(LanguageCode.JAVA, RequestCode.UPDATE_CONSUMER_OFFSET, fields)
                .send(broker, ClusterNode.PATIENCE)
                .orElseThrow();
        Report.requireEqual("it was acknowledged", response.getCode() == ResponseCode.SUCCESS, false);
    }

    /** The stock side resets at the broker, and the plug-in's side in Tidemark. */
    private static Received afterSettingChange(Trial trial) throws Exception {
        Side side = trial.side();
        Broker broker = trial.install("broker");
        broker.start();
        Traffic traffic = side.traffic(broker);
        List<Long> sent = traffic.producer().send(PUSHED_MESSAGES);
        traffic.consumer().start();
        Map<Integer, Long> ends = traffic.awaitCaughtUp(broker);
        trial.withPlugin(() -> trial.tidemark().awaitOffsets(broker, side.topic(), side.group(), ends));

        broker.admin().updateSetting("useServerSideResetOffset", false);
        if (side.hasPlugin()) {
            trial.tidemark().reset(broker, side.topic(), side.group(), IdleGroup.allAt(0));
        } else {
            broker.admin().resetByTime(side.topic(), side.group(), 1);
        }
        Journal journal = traffic.consumer().journal();
        Trial.holdsWithin(REPLAY_TIMEOUT, () -> journal.consumed().size() >= 2 * sent.size());
        traffic.consumer().kill();
        return new Received(sent, journal.consumed());
    }
}
