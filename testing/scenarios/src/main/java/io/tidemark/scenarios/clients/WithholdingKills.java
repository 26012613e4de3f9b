package io.tidemark.scenarios.clients;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Journal;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Kills a broker and a consumer that uses POP while messages are unacknowledged, and checks that those come back. */
public record WithholdingKills(Side side, Broker broker, Traffic traffic) {

    /** Each blocks one of the push consumer's 20 threads. */
    private static final int WITHHELD_PER_KILL = 4;

    /** Starts the traffic, makes the run's kills, and drains the traffic. Leaves broker and consumer running. */
    public Tally run() throws Exception {
        List<Long> withheld = new ArrayList<>();
        int kills = side.stage().options().kills();
        traffic.consumer().startWithholding();
        traffic.producer().start();
        for (int kill = 0; kill < kills; kill++) {
            traffic.awaitFlow();
            Instant flush = side.awaitFlush(broker);
            withheld.addAll(withhold());
            side.awaitPhase(flush, kill);
            side.kill(traffic, broker);
            broker.start();
            // A gRPC consumer exits if its topic has no route.
            side.stage().nameServer().awaitMaster(traffic.topic(), broker);
            if (kill < kills - 1) {
                traffic.consumer().startWithholding();
            }
        }
        traffic.consumer().start();
        traffic.awaitFlow();
        Tally tally = side.finish(traffic, broker);
        if (side.hasPlugin()) {
            side.stage()
                    .report()
                    .require(
                            "the " + withheld.size() + " unacknowledged messages are delivered again",
                            traffic.consumer().journal().consumed().containsAll(withheld));
        }
        return tally;
    }

    /** Sends messages that stay unacknowledged. With the plug-in, waits until Tidemark's offsets have passed them. */
    private List<Long> withhold() throws Exception {
        List<Long> ids = traffic.producer().sendWithheld(WITHHELD_PER_KILL);
        Map<Integer, Long> ends = broker.admin().ends(traffic.topic(), Traffic.QUEUES);
        Journal journal = traffic.consumer().journal();
        traffic.consumer()
                .process()
                .await(
                        "the consumer receives the messages " + ids,
                        () -> journal.deliveries().stream()
                                .map(Journal.Delivery::id)
                                .toList()
                                .containsAll(ids));
        if (side.hasPlugin()) {
            side.stage().tidemark().awaitOffsetsAtLeast(broker, traffic.topic(), traffic.group(), ends);
        }
        return ids;
    }
}
