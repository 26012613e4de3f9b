package io.tidemark.server.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.raft.OffsetStore;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.BrokerStates;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Gauges with one series per broker that has a claim in this node's table. Not thread-safe. */
final class BrokerGauges {

    private final OffsetStore store;
    private final BrokerNames names;
    private final MultiGauge attached;
    private final MultiGauge lastWriteAge;
    private final MultiGauge epoch;
    private final MultiGauge skipped;
    private final MultiGauge noticeAge;

    BrokerGauges(MeterRegistry registry, OffsetStore store, BrokerNames names) {
        this.store = store;
        this.names = names;
        this.attached = MultiGauge.builder("tidemark.broker.attached")
                .description("1 if the broker's master has written to Tidemark in the last 10 s. Otherwise 0.")
                .register(registry);
        this.lastWriteAge = MultiGauge.builder("tidemark.broker.last.write.age")
                .description(
                        "Time since the broker's master last wrote to Tidemark. A new master's registration in Tidemark counts as a write. A running "
                                + "master writes at least every 1.5 s.")
                .baseUnit("seconds")
                .register(registry);
        this.epoch = MultiGauge.builder("tidemark.broker.epoch")
                .description(
                        "A number that RocketMQ raises each time it elects a master for the broker. With a controller, the number is the master epoch,"
                                + " and with DLedger it is the term. The gauge is 0 for a broker that has neither a controller nor DLedger.")
                .register(registry);
        this.skipped = MultiGauge.builder("tidemark.broker.skipped")
                .description(
                        "Number of the broker's offsets that Tidemark could not store, according to the broker's last report. Despite its name, this "
                                + "metric does not count skipped messages.")
                .baseUnit("positions")
                .register(registry);
        this.noticeAge = MultiGauge.builder("tidemark.broker.notice.age")
                .description(
                        "Time since the broker's plug-in sent its latest warning, which is called a notice. The notice's code is in the label `kind`. "
                                + "The series is absent if the broker has sent no notice.")
                .baseUnit("seconds")
                .register(registry);
    }

    /** Takes a new sample, and removes the series of forgotten brokers. */
    void refresh() {
        List<Broker> brokers = BrokerStates.of(store.claims(), names, store.nowMillis());
        set(attached, brokers, broker -> broker.attached() ? 1 : 0);
        set(lastWriteAge, brokers, broker -> broker.lastWriteAgeMillis() / 1e3);
        set(epoch, brokers, Broker::epoch);
        set(skipped, brokers, Broker::skipped);
        noticeAge.register(brokers.stream().flatMap(BrokerGauges::noticeRow).toList(), true);
    }

    private static Stream<MultiGauge.Row<Number>> noticeRow(Broker broker) {
        String kind = broker.noticeKind();
        Long ageMillis = broker.noticeAgeMillis();
        return kind == null || ageMillis == null
                ? Stream.empty()
                : Stream.of(MultiGauge.Row.of(Tags.of("broker", broker.broker(), "kind", kind), ageMillis / 1e3));
    }

    private static void set(MultiGauge gauge, List<Broker> brokers, ToDoubleFunction<Broker> value) {
        gauge.register(
                brokers.stream()
                        .map(broker ->
                                MultiGauge.Row.of(Tags.of("broker", broker.broker()), value.applyAsDouble(broker)))
                        .toList(),
                true);
    }
}
