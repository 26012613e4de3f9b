package io.tidemark.scenarios.operations;

import static io.tidemark.scenarios.run.IdleGroup.allAt;
import static java.util.stream.Collectors.toSet;

import io.tidemark.client.GroupClone;
import io.tidemark.client.OffsetSelection;
import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Journal;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/** Checks that changes made in Tidemark reach an attached broker and its consumer. Leaves the consumer running. */
record ChangesInTidemark(Side side, Broker broker, Traffic traffic) {

    private static final Duration DELAY_TARGET = Duration.ofSeconds(1);

    void check() throws IOException, InterruptedException {
        Report report = side.stage().report();
        IdleGroup original = group("original-in-tidemark").createAt(10);
        IdleGroup copy = group("copy-in-tidemark");
        broker.admin().createGroup(copy.name());
        report.check(
                "a reset in Tidemark reaches the broker",
                () -> reachesBroker("reset", () -> reset(original.name(), 5), original, allAt(5)));
        report.check(
                "a clone in Tidemark reaches the broker",
                () -> reachesBroker("clone", () -> cloneGroup(original, copy.name()), copy, allAt(5)));
        report.check(
                "a delete in Tidemark reaches the broker",
                () -> reachesBroker("delete", () -> delete(copy), copy, Map.of()));

        IdleGroup atStart = group("at-start").createAt(0);
        traffic.start();
        report.check(
                "a reset in Tidemark rewinds a busy consumer",
                () -> rewindsConsumer("reset, busy consumer", () -> reset(traffic.group(), 0)));
        traffic.producer().stop();
        traffic.awaitCaughtUp(broker);
        report.check(
                "a clone in Tidemark rewinds an idle consumer",
                () -> rewindsConsumer("clone, idle consumer", () -> cloneGroup(atStart, traffic.group())));
    }

    private void reachesBroker(String what, Report.Check change, IdleGroup group, Map<Integer, Long> expected)
            throws Exception {
        Instant start = Instant.now();
        change.run();
        group.awaitInBroker(expected);
        side.stage()
                .report()
                .delay(what + ", until the broker has it", Duration.between(start, Instant.now()), DELAY_TARGET);
    }

    /** Makes a change that moves the consumer's group to offset 0, and waits until it has read all messages again. */
    private void rewindsConsumer(String what, Report.Check change) throws Exception {
        Journal journal = traffic.consumer().journal();
        Set<Long> earlier = Set.copyOf(journal.consumed());
        int deliveriesBefore = journal.deliveries().size();
        Instant start = Instant.now();
        change.run();
        traffic.consumer()
                .process()
                .await(
                        "the consumer reads " + earlier.size() + " messages again",
                        () -> journal.deliveries().stream()
                                .skip(deliveriesBefore)
                                .map(Journal.Delivery::id)
                                .collect(toSet())
                                .containsAll(earlier));
        long firstMillis = journal.deliveries().stream()
                .skip(deliveriesBefore)
                .filter(delivery -> earlier.contains(delivery.id()))
                .mapToLong(Journal.Delivery::epochMillis)
                .min()
                .orElseThrow();
        Duration delay = Duration.between(start, Instant.ofEpochMilli(firstMillis));
        side.stage().report().delay(what + ", until the first message is read again", delay, DELAY_TARGET);
    }

    private void reset(String group, long offset) throws TidemarkException {
        tidemark().reset(broker, traffic.topic(), group, allAt(offset));
    }

    private void cloneGroup(IdleGroup source, String destination) throws TidemarkException {
        tidemark().client().cloneGroup(GroupClone.of(source.name(), destination).onBroker(broker.name()));
    }

    private void delete(IdleGroup group) throws TidemarkException {
        tidemark().client().delete(OffsetSelection.ofGroup(group.name()).onBroker(broker.name()));
    }

    private IdleGroup group(String name) {
        return new IdleGroup(broker, tidemark(), traffic.topic(), name);
    }

    private Tidemark tidemark() {
        return side.stage().tidemark();
    }
}
