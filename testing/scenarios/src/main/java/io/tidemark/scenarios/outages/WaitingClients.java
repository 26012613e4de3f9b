package io.tidemark.scenarios.outages;

import static io.tidemark.scenarios.rocketmq.PluginWarning.TIMED_OUT_LOAD;
import static io.tidemark.scenarios.safety.Repeats.AT_MOST_STOCK;
import static io.tidemark.scenarios.safety.Repeats.NONE;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.RawGroup;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.FutureTask;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** C++ and Go clients ask for their offsets while the plug-in cannot load them. A query that times out makes them skip. */
public final class WaitingClients {

    /** The offset that makes a C++ client ask again later. */
    private static final long TRY_AGAIN = -2;

    private WaitingClients() {}

    public static List<Scenario> all() {
        return List.of(
                new SafetyScenario(
                        "attach-wait",
                        "C++ and Go clients query a starting broker while Tidemark is stalled",
                        AT_MOST_STOCK,
                        WaitingClients::attachWait),
                new StrictPromotion());
    }

    private static Received attachWait(Trial trial) throws Exception {
        trial.allow(TIMED_OUT_LOAD);
        Broker broker = trial.begin(EARLY);
        broker.stop();
        trial.withPlugin(trial.tidemark().cluster()::pauseAll);
        broker.launch();
        broker.awaitListening();
        // Only the first queries wait for the whole time, so both languages must ask at once.
        FutureTask<Optional<RemotingCommand>> cpp =
                new FutureTask<>(() -> trial.group().query(LanguageCode.CPP, broker, 0));
        new Thread(cpp, "cpp-query").start();
        trial.group().consumeAs(LanguageCode.GO, broker, LATE);
        Optional<RemotingCommand> response = cpp.get();
        trial.check(
                "a C++ client gets the broker's own offset within 3 s",
                () -> Report.requireEqual("offset", RawGroup.offsetIn(inTime(response)), OptionalLong.of(EARLY)));
        trial.withPlugin(trial.tidemark().cluster()::resumeAll);
        broker.awaitAttachedIfConfigured();
        return trial.finish(broker);
    }

    private static Received strictPromotion(Trial trial, Replication replication) throws Exception {
        trial.side().setForPlugin("tidemarkStrict", true);
        ReplicaSet replicas = new ReplicaSet(trial.side(), replication);
        Broker master = replicas.awaitMaster();
        Broker slave = replicas.others(master).get(0);
        trial.side().createTopicAndGroup(master);
        replicas.awaitConfigCopied(master);
        trial.group().send(master, MESSAGES);
        trial.advance(master, EARLY);
        replicas.awaitReplicated(master);
        trial.withPlugin(trial.tidemark().cluster()::killAll);
        master.kill();
        replicas.awaitElected(List.of(slave));

        trial.check(
                "a C++ client gets offset=-2",
                () -> Report.requireEqual(
                        "offset",
                        RawGroup.offsetIn(query(trial, LanguageCode.CPP, slave)),
                        OptionalLong.of(TRY_AGAIN)));
        trial.check("a Go client gets neither an offset nor \"not found\"", () -> {
            RemotingCommand response = query(trial, LanguageCode.GO, slave);
            Report.requireEqual("not found", response.getCode() == ResponseCode.QUERY_NOT_FOUND, false);
            Report.requireEqual("usable offset", RawGroup.offsetIn(response).orElse(-1) >= 0, false);
        });
        trial.check("a Java client gets an error other than \"not found\"", () -> {
            int code = query(trial, LanguageCode.JAVA, slave).getCode();
            Report.requireEqual(
                    "code=" + code + " is such an error",
                    code != ResponseCode.SUCCESS && code != ResponseCode.QUERY_NOT_FOUND,
                    true);
        });
        trial.group().consumeAs(LanguageCode.CPP, slave, LATE);
        trial.withPlugin(trial.tidemark().cluster()::start);
        slave.awaitAttachedIfConfigured();
        return trial.finish(slave);
    }

    private static RemotingCommand query(Trial trial, LanguageCode language, Broker broker) throws IOException {
        return inTime(trial.group().query(language, broker, 0));
    }

    private static RemotingCommand inTime(Optional<RemotingCommand> response) throws IOException {
        return response.orElseThrow(
                () -> new IOException("no response within " + RawGroup.QUERY_TIMEOUT.toSeconds() + " s"));
    }

    /** A scenario of its own, because the stage and both sides must agree on the controller's port. */
    private record StrictPromotion() implements Scenario {
        @Override
        public String name() {
            return "strict-promotion";
        }

        @Override
        public String description() {
            return "in strict mode, a slave is promoted while Tidemark is down, and C++, Go and Java clients query it";
        }

        @Override
        public void run(Stage stage) throws Exception {
            Replication replication = Replication.Controller.onFreePort(false);
            new SafetyScenario(
                            name(),
                            description(),
                            NONE,
                            replication::startStage,
                            trial -> strictPromotion(trial, replication))
                    .run(stage);
        }
    }
}
