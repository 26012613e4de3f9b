package io.tidemark.scenarios.chaos;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Consumer;
import io.tidemark.scenarios.traffic.FailingPopConsumer;
import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.scenarios.traffic.Workload;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The clients of a chaos run that outlive every fault: a push consumer, and traffic for which the broker writes POP retries, timer
 * messages and checked transactions. Counts are by message body. Owned by one thread.
 */
final class Bystanders {
    private static final String SURVIVOR_GROUP = "survivor";
    private static final String POP_GROUP = "failing";
    private static final Duration SEND_PAUSE = Duration.ofMillis(500);

    /** A message that has not arrived after this time counts as skipped. A survivor may first wait 30 s to be sent back. */
    private static final Duration ARRIVAL_MAX = Duration.ofSeconds(60);

    private final List<Flow> flows = new ArrayList<>();
    private final List<Trickle> trickles = new ArrayList<>();

    private interface Ids {
        List<Long> in(Broker master) throws IOException;
    }

    /**
     * Messages that must arrive.
     *
     * @param skipped those that an earlier check has reported
     */
    private record Flow(String label, Ids accepted, Ids arrived, SettledCopies settled, Set<Long> skipped) {
        Flow(String label, Ids accepted, Ids arrived) {
            this(label, accepted, arrived, new SettledCopies(), new HashSet<>());
        }
    }

    /** Creates the topics and groups, and connects the producers without sending. */
    Bystanders(Stage stage, Site site) throws Exception {
        addWorkload(stage, site, "transactions", Workload.CHECKED);
        if (site.hasTimers()) {
            addWorkload(stage, site, "timers", Workload.TIMER);
            String topic = "popped";
            String retries = FailingPopConsumer.retryTopic(topic, POP_GROUP);
            site.createGroup(POP_GROUP);
            site.createTopic(retries, 1);
            addProducer(stage, site, topic, Workload.PLAIN);
            stage.own(new FailingPopConsumer(stage.nameServer(), stage.remoting(), site.members(), topic, POP_GROUP));
            flows.add(new Flow(
                    "POP retries",
                    master -> Traffic.copies(master, topic, Traffic.QUEUES),
                    master -> Traffic.copies(master, retries, 1)));
        }
        site.createGroup(SURVIVOR_GROUP);
    }

    private void addWorkload(Stage stage, Site site, String topic, Workload workload) throws Exception {
        addProducer(stage, site, topic, workload);
        flows.add(new Flow(
                topic,
                master -> List.copyOf(workload.accepted(master, topic)),
                master -> Traffic.copies(master, topic, Traffic.QUEUES)));
    }

    private void addProducer(Stage stage, Site site, String topic, Workload workload) throws Exception {
        site.createTopic(topic, Traffic.QUEUES);
        trickles.add(stage.own(new Trickle(stage.own(new Producer(stage.nameServer(), topic, workload)), SEND_PAUSE)));
    }

    /** Starts the push consumer at the beginning of a topic. */
    void startSurvivor(Stage stage, Broker first, String topic) throws IOException {
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            first.admin().commit(topic, SURVIVOR_GROUP, queueId, 0);
        }
        Consumer consumer = stage.own(new Consumer(
                stage.directory().resolve(SURVIVOR_GROUP),
                Protocol.PULL,
                stage.nameServer().address(),
                topic,
                SURVIVOR_GROUP));
        consumer.start();
        flows.add(new Flow(
                "the survivor's messages",
                master -> Traffic.copies(master, topic, Traffic.QUEUES),
                master -> consumer.journal().consumed()));
    }

    void flow() {
        trickles.forEach(Trickle::flow);
    }

    void pause() {
        trickles.forEach(Trickle::pause);
    }

    void beforeFault(Broker master) throws IOException {
        for (Flow flow : flows) {
            flow.settled.beforeFault(flow.arrived.in(master), Instant.now());
        }
    }

    /** Waits for the messages that the master has accepted so far, and returns the promises that the last fault has broken. */
    List<String> violations(Broker master) throws Exception {
        List<String> violations = new ArrayList<>();
        for (Flow flow : flows) {
            Set<Long> missing = new HashSet<>(flow.accepted.in(master));
            missing.removeAll(flow.skipped);
            boolean arrived = Trial.holdsWithin(ARRIVAL_MAX, Duration.ofMillis(500), () -> {
                flow.arrived.in(master).forEach(missing::remove);
                return missing.isEmpty();
            });
            if (!arrived) {
                flow.skipped.addAll(missing);
                violations.add("%d of %s were skipped".formatted(missing.size(), flow.label));
            }
            int repeats = flow.settled.repeats(flow.arrived.in(master));
            if (repeats > 0) {
                violations.add("%d of %s came again after they had settled".formatted(repeats, flow.label));
            }
        }
        return violations;
    }
}
