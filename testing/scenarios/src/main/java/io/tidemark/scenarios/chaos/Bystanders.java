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

    private static final String POP_GROUP = "failing";
    private static final Duration SEND_PAUSE = Duration.ofMillis(500);

    /** A message that has not arrived after this time counts as skipped. A survivor may first wait 30 s to be sent back. */
    private static final Duration ARRIVAL_MAX = Duration.ofSeconds(60);

    private final Site site;
    private final String survivorGroup;
    private final List<Flow> flows = new ArrayList<>();
    private final List<Trickle> trickles = new ArrayList<>();

    /** The messages that the survivor has read, and that a later master lacks. */
    private final Set<Long> lostTails = new HashSet<>();

    private long sentBack;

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
        this.site = site;
        this.survivorGroup = site.own("survivor");
        addWorkload(stage, site, "transactions", Workload.CHECKED);
        if (site.hasTimers()) {
            addWorkload(stage, site, "timers", Workload.TIMER);
            String topic = site.own("popped");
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
        site.createGroup(survivorGroup);
    }

    private void addWorkload(Stage stage, Site site, String label, Workload workload) throws Exception {
        String topic = site.own(label);
        workload.prepare(site.awaitElected(site.members()));
        addProducer(stage, site, topic, workload);
        flows.add(new Flow(
                label,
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
            first.admin().commit(topic, survivorGroup, queueId, 0);
        }
        Consumer consumer = stage.own(new Consumer(
                stage.directory().resolve(survivorGroup),
                Protocol.PULL,
                stage.nameServer().address(),
                topic,
                survivorGroup));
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
    List<String> violations(Broker master, Fault fault) throws Exception {
        List<String> violations = new ArrayList<>();
        for (Flow flow : flows) {
            Set<Long> missing = missing(flow, master);
            if (!missing.isEmpty()) {
                flow.skipped.addAll(missing);
                violations.add("%d of %s were skipped".formatted(missing.size(), flow.label));
            }
            int repeats = flow.settled.repeats(flow.arrived.in(master));
            // A successor that lacks a topic takes none of the broker's own progress.
            if (repeats > 0 && !(fault.followsNewTopic() && site.elects() && !flow.equals(survivor()))) {
                violations.add("%d of %s came again after they had settled".formatted(repeats, flow.label));
            }
        }
        long before = sentBack;
        sentBack = site.sentBack(survivorGroup);
        // The next master delivers a lost delayed message again, so its body does not show the loss.
        if (!hasLostTail(master) && sentBack > before && (fault.quiet() || !site.delays())) {
            violations.add("the survivor was sent back in %d queues on a whole log".formatted(sentBack - before));
        }
        return violations;
    }

    /** Waits for the messages that the master has accepted. The next {@link #violations} reports those that do not come. */
    void drain(Broker master) throws Exception {
        for (Flow flow : flows) {
            missing(flow, master);
        }
    }

    private Set<Long> missing(Flow flow, Broker master) throws Exception {
        Set<Long> missing = new HashSet<>(flow.accepted.in(master));
        missing.removeAll(flow.skipped);
        Trial.holdsWithin(
                site.side().hasPlugin() ? ARRIVAL_MAX : ARRIVAL_MAX.dividedBy(3), Duration.ofMillis(500), () -> {
                    flow.arrived.in(master).forEach(missing::remove);
                    return missing.isEmpty();
                });
        return missing;
    }

    private Flow survivor() {
        return flows.get(flows.size() - 1);
    }

    private boolean hasLostTail(Broker master) throws IOException {
        Set<Long> read = new HashSet<>(survivor().arrived.in(master));
        survivor().accepted.in(master).forEach(read::remove);
        return lostTails.addAll(read);
    }
}
