package io.tidemark.scenarios.chaos;

import static io.tidemark.scenarios.run.IdleGroup.allAt;
import static io.tidemark.scenarios.safety.Trial.holdsWithin;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.client.HistoryEvent;
import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.clients.CountingConsumer;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.MixAll;

/**
 * A running push consumer whose group an operator resets to the beginning of its topic: in Tidemark, or at a stock broker. The consumer
 * outlives every fault, and the topic gets no new messages. Owned by one thread.
 */
final class ReplayingGroup {
    private static final int QUEUE_MESSAGES = 10;
    private static final int MESSAGES = QUEUE_MESSAGES * Traffic.QUEUES;

    /** Stretches a replay to 5 s, so that a fault can interrupt it. */
    private static final Duration PULL_PAUSE = Duration.ofMillis(500);

    /** Longer than the 45 s after which an ignored reset is reported as lost. */
    private static final Duration ARRIVAL_MAX = Duration.ofSeconds(75);

    /** Longer than a long poll and a client's pause for a reset. */
    private static final Duration STOCK_ARRIVAL_MAX = Duration.ofSeconds(35);

    private final Site site;
    private final Tidemark tidemark;
    private final String name;
    private final CountingConsumer consumer;

    /** The number of deliveries that belong to earlier faults. */
    private int taken;

    private boolean isReset;
    private boolean wasConfirmed;

    /** Completes when the master's process ends, with whether the replay had begun by then. */
    private CompletableFuture<Boolean> begunAtExit = new CompletableFuture<>();

    /** Creates the topic and the group, and sends the messages. */
    ReplayingGroup(Stage stage, Site site) throws IOException, MQClientException {
        this.site = site;
        tidemark = stage.tidemark();
        name = site.own("replaying");
        site.createTopic(name, Traffic.QUEUES);
        site.createTopic(MixAll.getRetryTopic(name), 1);
        site.createGroup(name);
        Broker master = site.awaitHealthy();
        for (int id = 0; id < MESSAGES; id++) {
            master.admin()
                    .send(
                            name,
                            id % Traffic.QUEUES,
                            Map.of(),
                            Integer.toString(id).getBytes(US_ASCII));
        }
        consumer = stage.own(new CountingConsumer(stage.nameServer(), name, name));
        consumer.client.setPullBatchSize(1);
        consumer.client.setPullInterval(PULL_PAUSE.toMillis());
    }

    /** Starts the consumer at the end of the topic. */
    void start(Broker master) throws MQClientException {
        master.process().await(master + " acknowledges the commits of " + name, () -> {
            for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
                master.admin().commit(name, name, queueId, QUEUE_MESSAGES);
            }
            return true;
        });
        consumer.client.start();
        master.process().await(name + " has its queues", () -> consumer.queues().size() == Traffic.QUEUES);
    }

    void reset(Broker master) throws TidemarkException {
        isReset = true;
        if (site.side().hasPlugin()) {
            tidemark.reset(master, name, name, allAt(0));
        } else {
            // Without useServerSideResetOffset, the request fails until the consumer has registered with this master.
            master.process().await(master + " resets " + name, () -> {
                master.admin().resetByTime(name, name, 0);
                return true;
            });
        }
    }

    /** Records whether Tidemark already knows that the consumer has moved on from the reset. */
    void beforeFault(Broker master) throws TidemarkException {
        if (isReset && site.side().hasPlugin()) {
            wasConfirmed = !tidemark.isHeld(master, name, name)
                    && !tidemark.offsets(master, name, name).containsValue(0L);
            int before = taken;
            begunAtExit = master.process()
                    .process()
                    .onExit()
                    .thenApply(ended -> consumer.received().size() > before);
        }
    }

    /** Waits for the replay, and until Tidemark has nothing left that could start a second one. */
    void awaitEnd(Broker master) throws Exception {
        if (!isReset) {
            return;
        }
        boolean hasPlugin = site.side().hasPlugin();
        holdsWithin(
                hasPlugin ? ARRIVAL_MAX : STOCK_ARRIVAL_MAX,
                Duration.ofMillis(500),
                () -> Set.copyOf(deliveries()).size() == MESSAGES
                        && (!hasPlugin || isSettledInTidemark(master))
                        && master.admin().offsets(name, name).equals(allAt(QUEUE_MESSAGES)));
    }

    /** Returns the observations since the last call. */
    Replay takeReplay(Fault fault, Outcome outcome) throws TidemarkException {
        List<Long> deliveries = deliveries();
        boolean isJudged = isReset && site.side().hasPlugin();
        // If the replay began after the master's death, Tidemark learns of it from another broker, unless Tidemark was
        // down too.
        boolean mayRunTwice = isJudged
                && fault.kind().hitsMaster()
                && !wasConfirmed
                && (begunAtExit.getNow(true) || outcome.causes().contains(Cause.NO_TIDEMARK_LEADER));
        Replay replay =
                new Replay(isReset ? MESSAGES : 0, deliveries, isJudged && isReportedLost(outcome), mayRunTwice);
        taken += deliveries.size();
        isReset = false;
        return replay;
    }

    private boolean isSettledInTidemark(Broker master) throws TidemarkException {
        return !tidemark.isHeld(master, name, name)
                && tidemark.offsets(master, name, name).equals(allAt(QUEUE_MESSAGES));
    }

    /** The cause lasts for an hour, so it counts only with an event that is newer than the reset. */
    private boolean isReportedLost(Outcome outcome) throws TidemarkException {
        return (tidemark.hasLostReset(name) && tidemark.events(name).get(0).kind() == HistoryEvent.Kind.REWIND)
                || outcome.warnings().stream()
                        .anyMatch(warning -> warning.line().contains(name));
    }

    private List<Long> deliveries() {
        return consumer.received().stream().skip(taken).toList();
    }
}
