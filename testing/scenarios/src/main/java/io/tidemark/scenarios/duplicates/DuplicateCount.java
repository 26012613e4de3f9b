package io.tidemark.scenarios.duplicates;

import io.tidemark.scenarios.duplicates.DuplicatesTable.Kill;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes the master fail on each kind of broker, and counts the duplicates of each failure.
 *
 * <p>The kills are spread evenly over the cycle in which the offsets are saved. The kinds run one after the other,
 * because six brokers on two cores fall far below the producer's rate.
 */
public record DuplicateCount(Failure failure, List<BrokerKind> kinds, int perSecond, DuplicatesTable table)
        implements Scenario {

    private static final Duration RATE_PERIOD = Duration.ofSeconds(2);
    private static final Duration WARM_UP_MAX = Duration.ofSeconds(20);

    /** Three times the invisible time, after which POP delivers a message again whose acknowledgement was lost. */
    private static final Duration POP_REDELIVERY_PERIOD = Duration.ofSeconds(15);

    /** Compares all kinds of broker. */
    public DuplicateCount(Failure failure, DuplicatesTable table) {
        this(failure, BrokerKind.COMPARED, Producer.MESSAGES_PER_SECOND, table);
    }

    @Override
    public String name() {
        return failure.argument();
    }

    @Override
    public String description() {
        return failure.title();
    }

    @Override
    public void run(Stage stage) throws Exception {
        Stage.Script<Deployment> deploy = failure.start(stage);
        Map<BrokerKind, List<Kill>> duplicates = new EnumMap<>(BrokerKind.class);
        for (BrokerKind kind : kinds) {
            Side side = stage.side(kind);
            Deployment deployment = deploy.run(side);
            duplicates.put(kind, count(side, deployment));
            deployment.kill();
        }
        table.add(failure, duplicates);
    }

    private List<Kill> count(Side side, Deployment deployment) throws Exception {
        Traffic traffic = deployment.traffic();
        traffic.producer().setRate(perSecond);
        int kills = side.stage().options().kills();
        List<Kill> duplicates = new ArrayList<>();
        // The journal and the log span all kills.
        int skippedBefore = 0;
        int overrunBefore = 0;
        for (int kill = 0; kill < kills; kill++) {
            Broker master = deployment.repair();
            traffic.start();
            warmUp(traffic);
            Duration phase = deployment.cycle().multipliedBy(2L * kill + 1).dividedBy(2L * kills);
            Duration lead = leadTime(phase, deployment.fault().delay(), deployment.cycle());
            Instant due = deployment.awaitSave().plus(lead);
            Thread.sleep(Math.max(0, Duration.between(Instant.now(), due).toMillis()));
            deployment.fault().inject(master, traffic);
            Tally before = Tally.of(List.of(), traffic.consumer().journal().consumed());
            traffic.producer().stop();
            long rate = rate(traffic, due, lead.compareTo(RATE_PERIOD) > 0 ? lead : RATE_PERIOD);

            Broker successor = deployment.recover();
            resume(traffic);
            Tally after = traffic.drain(successor);
            traffic.consumer().kill();
            int repeated = after.since(before).duplicates();
            int skipped = after.skipped() - skippedBefore;
            skippedBefore += skipped;
            duplicates.add(new Kill(repeated, skipped, rate));
            String result = "%s, kill %d at %d messages/s: %d messages consumed twice, %d skipped"
                    .formatted(side.kind().title(), kill + 1, rate, repeated, skipped);
            if (failure == Failure.SURVIVING_PUSH) {
                int overrun = consumedButLost(traffic, successor) - overrunBefore;
                overrunBefore += overrun;
                side.stage()
                        .report()
                        .fault("the consumer had read " + overrun + " messages that the new master lacks", overrun > 0);
            }
            if (side.hasPlugin()) {
                side.stage().report().require(result, after.skipped() == 0);
            } else {
                side.stage().report().note(result);
            }
        }
        return duplicates;
    }

    /**
     * Counts the consumed messages that were never replicated. The new master gives their offsets to new messages, which a
     * surviving push consumer skips on a stock broker.
     */
    private static int consumedButLost(Traffic traffic, Broker master) throws IOException {
        Set<Long> consumed = new HashSet<>(traffic.consumer().journal().consumed());
        consumed.removeAll(traffic.stored(master));
        return consumed.size();
    }

    /** Returns how long after a save a fault with this delay must begin, to take effect at {@code phase} of a cycle. */
    private static Duration leadTime(Duration phase, Duration delay, Duration cycle) {
        return Duration.ofMillis(Math.floorMod(phase.minus(delay).toMillis(), cycle.toMillis()));
    }

    private void resume(Traffic traffic) throws IOException, InterruptedException {
        if (!failure.consumerSurvives()) {
            traffic.consumer().start();
            return;
        }
        // Without new messages, the count could end before the consumer has found the new master.
        traffic.producer().start();
        traffic.awaitFlow();
        if (traffic.consumer().protocol() == Protocol.POP) {
            Thread.sleep(POP_REDELIVERY_PERIOD.toMillis());
        }
    }

    /** Waits until the cold JVMs of broker and consumer keep up with the producer. On a slow machine, they never do. */
    private void warmUp(Traffic traffic) throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(WARM_UP_MAX);
        do {
            Thread.sleep(RATE_PERIOD.toMillis());
        } while (rate(traffic, Instant.now(), RATE_PERIOD) < 0.95 * perSecond
                && Instant.now().isBefore(deadline));
    }

    /** Returns the consumer's deliveries per second in the period before {@code end}. */
    private static long rate(Traffic traffic, Instant end, Duration period) throws IOException {
        long fromMillis = end.minus(period).toEpochMilli();
        long deliveries = traffic.consumer().journal().deliveries().stream()
                .filter(delivery -> delivery.epochMillis() >= fromMillis && delivery.epochMillis() < end.toEpochMilli())
                .count();
        return deliveries * 1_000 / period.toMillis();
    }
}
