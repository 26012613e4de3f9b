package io.tidemark.scenarios.progress;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.ElectionScenario;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.Repeats;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.FailingPopConsumer;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.message.MessageExt;

/** A master dies after progress that depends on a topic, group or consume mode which its slave has not copied yet. */
final class Uncopied {
    private static final int MESSAGES = 20;
    private static final List<Long> IDS = LongStream.range(0, MESSAGES).boxed().toList();

    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration NO_TIMEOUT = Duration.ofMinutes(10);

    /** What an operator creates on the master alone, and again on its successor. */
    private enum Setting {
        TOPIC,
        GROUP,
        MODE
    }

    private final Trial trial;
    private final String topic;
    private final String group;

    private Uncopied(Trial trial) {
        this.trial = trial;
        this.topic = "young-" + trial.side().name();
        this.group = "new-" + trial.side().name();
    }

    static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>();
        for (Distribution release : List.of(Distribution.V5_5_1, Distribution.V5_1)) {
            all.add(new ElectionScenario(
                    "uncopied-retries-" + release.version(),
                    "the master is killed just after a POP group's first retries",
                    Repeats.AT_MOST_STOCK,
                    release,
                    (trial, pair) -> new Uncopied(trial).firstRetries(pair)));
        }
        for (Setting setting : Setting.values()) {
            String name = setting.name().toLowerCase(Locale.ROOT);
            all.add(new ElectionScenario(
                    "uncopied-" + name,
                    "the master is killed with unacknowledged POP messages, and its slave lacks their " + name,
                    Repeats.AT_MOST_STOCK,
                    Distribution.V5_5_1,
                    (trial, pair) -> new Uncopied(trial).checkpoints(pair, setting)));
        }
        all.add(new ElectionScenario(
                "offsets-without-topic",
                "RocketMQ copies offsets that have passed unacknowledged POP messages, but not their topic",
                Repeats.NONE,
                Distribution.V5_3,
                (trial, pair) -> new Uncopied(trial).offsetsWithoutTopic(pair)));
        for (Distribution release : List.of(Distribution.V5_5_1, Distribution.V4_9)) {
            all.add(new SafetyScenario(
                    "uncopied-dead-letters-" + release.version(),
                    "a slave is restarted as master just after a group's first dead letters",
                    Repeats.NONE,
                    trial -> new Uncopied(trial).firstDeadLetters(release)));
        }
        return all;
    }

    private Received firstRetries(ElectedPair pair) throws Exception {
        Broker old = begin(pair);
        create(old, Setting.TOPIC);
        create(old, Setting.GROUP);
        send(old);
        pair.startSlave();
        pair.awaitOffsetCopy();
        // The retries then follow the next copy.
        abandon(old, topic, group, Replication.Controller.SYNC_INTERVAL.minusSeconds(1));
        String retries = FailingPopConsumer.retryTopic(topic, group);
        old.process()
                .await(
                        old + " writes the retries",
                        () -> old.admin().ends(retries, 1).containsValue((long) MESSAGES));
        ProgressScenario.letPublish(trial.side(), old);
        pair.awaitInSync();
        checkLacks(pair.slave(), retries);
        return new Received(IDS, pop(pair.failOver(), topic, group, IDS));
    }

    private Received checkpoints(ElectedPair pair, Setting uncopied) throws Exception {
        Broker old = begin(pair);
        for (Setting copied : EnumSet.complementOf(EnumSet.of(uncopied, Setting.MODE))) {
            create(old, copied);
        }
        pair.startSlave();
        pair.awaitOffsetCopy();
        // Groups and modes follow the offsets in a copy.
        Thread.sleep(1_000);
        create(old, uncopied);
        send(old);
        abandon(old, topic, group, SHORT_TIMEOUT);
        awaitInTidemark(old);
        pair.awaitInSync();
        Broker next = pair.failOver();
        trial.checkNotice(next, "uncopied");
        if (uncopied == Setting.MODE) {
            // A push consumer pulls if its broker lacks the mode.
            return new Received(IDS, pull(next).stream().map(Traffic::idOf).toList());
        }
        next.process().await(next + " drops the checkpoint", () -> hasPassedCheckpoint(next));
        create(next, uncopied);
        return new Received(IDS, pop(next, topic, group, IDS));
    }

    private Received offsetsWithoutTopic(ElectedPair pair) throws Exception {
        pair.toleratePause();
        Broker old = begin(pair);
        create(old, Setting.GROUP);
        pair.startSlave();
        pair.awaitOffsetCopy();
        create(old, Setting.TOPIC);
        send(old);
        Duration pastElection =
                Replication.Controller.SYNC_INTERVAL.multipliedBy(2).plus(ElectedPair.TOPICS_TIMEOUT_MAX);
        abandon(old, topic, group, pastElection);
        Broker next = pair.electDuringNextCopy();
        trial.checkNotice(next, "uncopied");
        next.process().await(next + " drops the checkpoint", () -> hasPassedCheckpoint(next));
        create(next, Setting.TOPIC);
        if (trial.side().hasPlugin()) {
            List<Long> received = pop(next, topic, group, IDS);
            trial.report().require("the group gets its messages again", received.containsAll(IDS));
            return new Received(IDS, received);
        }
        List<Long> received = pop(next, topic, group, List.of());
        trial.report().fault("a stock successor loses the messages", received.isEmpty());
        return new Received(received, received);
    }

    private Received firstDeadLetters(Distribution release) throws Exception {
        Replication replication = new Replication.MasterAndSlave(false, release, Intervals.DEFAULT);
        List<Broker> members = replication.installMembers(trial.side());
        Broker old = members.get(0);
        Broker next = members.get(1);
        old.start();
        create(old, Setting.TOPIC);
        create(old, Setting.GROUP);
        send(old);
        next.launch();
        next.awaitStarted();
        next.awaitLogOf(old);
        if (release == Distribution.V4_9 || ReplicaSet.offsetSyncs(next) == 0) {
            ReplicaSet.awaitOffsetSync(next, Replication.MasterAndSlave.SYNC_INTERVAL);
        }
        reject(old);
        awaitInTidemark(old);
        next.awaitLogOf(old);
        String deadLetters = MixAll.getDLQTopic(group);
        checkLacks(next, deadLetters);
        members.forEach(Broker::kill);
        Replication.MasterAndSlave.promote(next);
        next.start();
        reject(next);
        return new Received(IDS, next.admin().hasTopic(deadLetters) ? Traffic.copies(next, deadLetters, 1) : List.of());
    }

    private static Broker begin(ElectedPair pair) throws IOException {
        for (Broker member : List.of(pair.first(), pair.second())) {
            ProgressScenario.enableTimers(member);
            member.set("autoCreateSubscriptionGroup", false);
        }
        pair.beginAlone(0);
        return pair.master();
    }

    private void create(Broker master, Setting setting) throws IOException {
        switch (setting) {
            case TOPIC -> master.admin().createTopic(topic, 1);
            case GROUP -> master.admin().createGroup(group);
            case MODE -> master.admin().usePop(topic, group);
        }
    }

    private void send(Broker master) throws IOException {
        for (long id : IDS) {
            master.admin().send(topic, 0, Map.of(), Long.toString(id).getBytes(US_ASCII));
        }
        master.awaitDispatched();
    }

    private List<MessageExt> pull(Broker master) throws IOException {
        long offset = master.admin().queryOffset(topic, group, 0).orElse(0L);
        return master.admin().pull(topic, group, 0, offset, MESSAGES, false);
    }

    /** Consumes as a push consumer that gives up on each message. */
    private void reject(Broker master) throws IOException {
        for (MessageExt message : pull(master)) {
            master.admin().sendBack(message, group, -1);
        }
        master.admin().pull(topic, group, 0, MESSAGES, 1, true);
        master.awaitDispatched();
    }

    private void awaitInTidemark(Broker master) throws Exception {
        trial.withPlugin(() -> trial.tidemark().awaitOffsets(master, topic, group, Map.of(0, (long) MESSAGES)));
    }

    private void checkLacks(Broker slave, String name) throws IOException {
        trial.report().fault("the slave has not copied " + name, !slave.admin().hasTopic(name));
    }

    /** POPs the waiting messages, and never acknowledges them. A busy broker returns none. */
    static void abandon(Broker master, String topic, String group, Duration timeout) {
        master.process()
                .await(
                        group + " gets its messages",
                        () -> !master.admin().pop(topic, group, timeout).isEmpty());
    }

    static boolean hasPassedCheckpoint(Broker master) throws IOException {
        return master.admin().offsets(reviveTopic(master), PopAckConstants.REVIVE_GROUP).values().stream()
                .anyMatch(offset -> offset >= 0);
    }

    static String reviveTopic(Broker broker) {
        return PopAckConstants.buildClusterReviveTopic("cluster-" + broker.name());
    }

    /** Returns what a POP consumer receives until it has the expected messages and no more, or until those count as lost. */
    static List<Long> pop(Broker master, String topic, String group, List<Long> expected) throws Exception {
        List<Long> received = new ArrayList<>();
        Trial.holdsWithin(Duration.ofSeconds(45), Duration.ofMillis(500), () -> {
            List<MessageExt> messages = master.admin().pop(topic, group, NO_TIMEOUT);
            messages.forEach(message -> received.add(Traffic.idOf(message)));
            return messages.isEmpty() && received.containsAll(expected);
        });
        return received;
    }
}
