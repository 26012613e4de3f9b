package io.tidemark.scenarios.restarts;

import static io.tidemark.scenarios.run.IdleGroup.allAt;
import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Journal;
import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Three accidents with a broker's store: a lost offset file, a re-created topic, and a second broker on the store. */
public final class StoreFaults implements Scenario {

    private record Tallies(Tally lostFile, Tally recreatedTopic) {}

    @Override
    public String name() {
        return "store-faults";
    }

    @Override
    public String description() {
        return "the offset file is lost; a topic is deleted and re-created; a second broker starts on the same store";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Sides<Tallies> tallies = stage.sideBySide(StoreFaults::run);
        stage.report().compare("offset file lost", tallies.map(Tallies::lostFile));
        stage.report().compare("topic deleted and re-created", tallies.map(Tallies::recreatedTopic));
    }

    private static Tallies run(Side side) throws Exception {
        Broker broker = side.broker("broker", Distribution.V5_5, JavaRuntime.current());
        broker.set("timerWheelEnable", true);
        broker.start();
        Traffic traffic = side.traffic(broker);
        Tallies tallies = new Tallies(loseOffsetFile(side, broker, traffic), recreateTopic(side, broker, traffic));
        if (side.hasPlugin()) {
            side.stage()
                    .report()
                    .check(
                            "a second broker on the same store changes neither the offsets nor the claim",
                            () -> startSecondBroker(side, broker, traffic));
        }
        return tallies;
    }

    private static Tally loseOffsetFile(Side side, Broker broker, Traffic traffic) throws Exception {
        traffic.start();
        // The kill comes after a flush, so that the broker has written its file, and several seconds of messages.
        side.awaitFlush(broker);
        traffic.consumer().awaitMore(Producer.MESSAGES_PER_SECOND);
        side.meet();
        Instant killed = Instant.now();
        traffic.killWith(broker);
        Files.delete(broker.offsetFile());
        Files.deleteIfExists(broker.offsetFile().resolveSibling("consumerOffset.json.bak"));
        broker.start();
        traffic.consumer().start();
        traffic.awaitFlow();
        Tally tally = side.finish(traffic, broker);
        if (side.hasPlugin()) {
            Report report = side.stage().report();
            Journal journal = traffic.consumer().journal();
            Duration age = oldestDuplicate(journal, killed);
            Instant first = Instant.ofEpochMilli(journal.deliveries().get(0).epochMillis());
            report.require(
                    "without the file, the group does not start again from the beginning",
                    killed.minus(age).isAfter(first.plusSeconds(1)));
            report.delay("age at the kill of the oldest message that is read again", age, Duration.ofSeconds(1));
        }
        return tally;
    }

    /** Returns how long before the kill the oldest of the duplicates was first delivered. */
    private static Duration oldestDuplicate(Journal journal, Instant killed) throws IOException {
        Map<Long, Long> firstMillis = new HashMap<>();
        long oldest = killed.toEpochMilli();
        for (Journal.Delivery delivery : journal.deliveries()) {
            Long first = firstMillis.putIfAbsent(delivery.id(), delivery.epochMillis());
            if (first != null) {
                oldest = Math.min(oldest, first);
            }
        }
        return Duration.between(Instant.ofEpochMilli(oldest), killed);
    }

    /** The new topic grows past the old offsets before the restart, so clamping cannot hide offsets that survived. */
    private static Tally recreateTopic(Side side, Broker broker, Traffic traffic) throws Exception {
        traffic.consumer().kill();
        Journal journal = traffic.consumer().journal();
        Tally before = Tally.of(Set.of(), journal.consumed());
        int oldMessages = traffic.stored(broker).size();
        broker.admin().deleteTopic(traffic.topic());
        side.stage().nameServer().deleteTopic(traffic.topic());
        side.createTopicAndGroup(broker);
        side.stage().nameServer().awaitMaster(traffic.topic(), broker);
        broker.process()
                .await(
                        "the producer reaches the new topic",
                        () -> !traffic.producer().send(1).isEmpty());
        traffic.producer().send(oldMessages + 100);
        broker.kill();
        broker.start();
        traffic.consumer().start();
        return side.finish(traffic, broker).since(before);
    }

    private static void startSecondBroker(Side side, Broker first, Traffic traffic) throws Exception {
        Tidemark tidemark = side.stage().tidemark();
        Map<Integer, Long> offsets = tidemark.offsets(first, traffic.topic(), traffic.group());
        Map<String, String> claim = identity(tidemark.claim(first));
        // This group moves on after the second broker has read the offset file, so a write from there would show.
        IdleGroup moving = new IdleGroup(first, tidemark, traffic.topic(), "moving").createAt(0);
        Broker second = side.broker("second", Distribution.V5_5, JavaRuntime.current());
        second.useStore(first.store());
        second.launch();
        long offset = 0;
        long end = offsets.values().stream().min(Long::compare).orElseThrow();
        while (second.isRunning() && offset < end) {
            requireEqual("offsets in Tidemark", tidemark.offsets(first, traffic.topic(), moving.name()), allAt(offset));
            offset++;
            moving.commitAll(offset);
        }
        second.process().awaitExit();
        requireEqual(
                "the second broker failed at the store's lock",
                second.log().stream().anyMatch(line -> line.contains("Lock failed, MQ already started")),
                true);
        requireEqual("offsets in Tidemark", tidemark.offsets(first, traffic.topic(), moving.name()), allAt(offset));
        requireEqual("the consumer's offsets", tidemark.offsets(first, traffic.topic(), traffic.group()), offsets);
        requireEqual("the claim", identity(tidemark.claim(first)), claim);
        first.awaitPluginState("ATTACHED");
    }

    private static Map<String, String> identity(Map<String, String> claim) {
        claim.keySet().retainAll(Set.of("token", "epoch", "owner", "session"));
        return claim;
    }
}
