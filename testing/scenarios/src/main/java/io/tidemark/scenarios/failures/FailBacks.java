package io.tidemark.scenarios.failures;

import static io.tidemark.scenarios.rocketmq.Distribution.V5_3;
import static io.tidemark.scenarios.rocketmq.Distribution.V5_5;
import static io.tidemark.scenarios.run.Report.requireEqual;
import static io.tidemark.scenarios.safety.Repeats.NONE;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.ElectionScenario;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.Trial;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.rocketmq.common.message.MessageExt;

/** The master's role moves to the slave and back. A 5.5.0 slave gets no copies of its master's offsets. */
final class FailBacks {

    /** Longer than the 75 s after which a 0.3.0 slave assumes that its master has all its offsets. */
    private static final Duration LONG_TERM = Duration.ofSeconds(80);

    private static final String OTHER_GROUP = "nightly";

    private FailBacks() {}

    static List<Scenario> all() {
        return List.of(
                new ElectionScenario(
                        "idle-elections", "two elections with no message between them", NONE, V5_3, FailBacks::idle),
                new ElectionScenario(
                        "first-pop", "a POP request directly follows an election", NONE, V5_3, FailBacks::firstPop),
                new ElectionScenario(
                        "observer-fail-back",
                        "an observing broker with old offsets is master for 80 s, while two groups are idle",
                        NONE,
                        V5_5,
                        FailBacks::observer),
                new ElectionScenario(
                        "quick-fail-back",
                        "a commit reaches the slave before its election, and the role returns at once",
                        NONE,
                        V5_5,
                        FailBacks::quick),
                new ElectionScenario(
                        "late-copy",
                        "a paused master wakes just after the election; then the new master is killed",
                        NONE,
                        V5_3,
                        FailBacks::lateCopy));
    }

    private static Received idle(Trial trial, ElectedPair pair) throws Exception {
        Side side = trial.side();
        pair.first().set("timerWheelEnable", true);
        pair.begin(LATE);
        long end = pair.master().admin().logEnd();
        pair.elect();
        pair.rejoin();
        Broker master = pair.elect();
        requireEqual("the end of the log", master.admin().logEnd(), end);
        Received received = trial.finish(master);

        Instant start = Instant.now();
        master.admin().queryOffset(side.topic(), side.group(), 0);
        trial.report().delay(side.name() + ": a query", Duration.between(start, Instant.now()), Duration.ofMillis(200));
        master.admin().createGroup(OTHER_GROUP);
        trial.report()
                .require(
                        side.name() + ": a POP that cannot wait gets messages",
                        !master.admin()
                                .pop(side.topic(), OTHER_GROUP, Duration.ofMinutes(1))
                                .isEmpty());
        return received;
    }

    private static Received firstPop(Trial trial, ElectedPair pair) throws Exception {
        String topic = trial.side().topic();
        pair.second().set("timerWheelEnable", true);
        pair.begin(LATE);
        pair.slave().admin().createGroup(OTHER_GROUP);
        Broker master = pair.elect();
        // RocketMQ gives a POP no messages once it has waited for half a second, so a client asks again.
        List<MessageExt> messages = new ArrayList<>();
        master.process()
                .await(
                        "a POP gets messages",
                        () -> messages.addAll(master.admin().pop(topic, OTHER_GROUP, Duration.ofMinutes(5))));
        Map<Integer, Long> popped = messages.stream()
                .collect(Collectors.toMap(MessageExt::getQueueId, message -> message.getQueueOffset() + 1, Math::max));
        trial.check(
                "the group's offsets pass the messages of its first POP",
                () -> trial.tidemark().awaitOffsetsAtLeast(master, topic, OTHER_GROUP, popped));
        return trial.finish(master);
    }

    private static Received observer(Trial trial, ElectedPair pair) throws Exception {
        String topic = trial.side().topic();
        trial.withPlugin(() -> pair.first().set("tidemarkMode", "observe"));
        pair.begin(EARLY);
        Broker full = pair.elect();
        trial.advance(full, LATE);
        full.admin().createGroup(OTHER_GROUP);
        full.admin().commit(topic, OTHER_GROUP, 0, LATE);
        trial.sendUnrelated(full);
        pair.rejoin();
        pair.slave().admin().createGroup(OTHER_GROUP);

        trial.sendUnrelated(pair.elect());
        pair.rejoin();
        Thread.sleep(LONG_TERM.toMillis());
        Received received = trial.finish(pair.elect());
        trial.check("the group that the observer lacked has its offset, in the broker and in Tidemark", () -> {
            requireEqual("offsets", full.admin().offsets(topic, OTHER_GROUP), Map.of(0, LATE));
            trial.tidemark().awaitOffsets(full, topic, OTHER_GROUP, Map.of(0, LATE));
        });
        return received;
    }

    private static Received quick(Trial trial, ElectedPair pair) throws Exception {
        pair.beginAlone(2 * EARLY);
        pair.master().admin().createGroup(OTHER_GROUP);
        pair.startSlave();
        pair.slave().admin().createGroup(OTHER_GROUP);
        pair.master().admin().commit(trial.side().topic(), OTHER_GROUP, 0, EARLY);
        pair.slave().admin().commitUnchecked(trial.side().topic(), OTHER_GROUP, 0, EARLY + 1);
        Broker second = pair.elect();
        trial.sendUnrelated(second);
        trial.advance(second, LATE);
        pair.rejoin();
        return trial.finish(pair.elect());
    }

    private static Received lateCopy(Trial trial, ElectedPair pair) throws Exception {
        pair.toleratePause();
        pair.begin(EARLY);
        pair.awaitOffsetCopy();
        Broker second = pair.electDuringNextCopy();
        pair.awaitOffsetCopy();
        trial.advance(second, LATE);
        return trial.finish(pair.failOver());
    }
}
