package io.tidemark.scenarios.duplicates;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.apache.rocketmq.client.exception.MQClientException;

/** A broker without a slave, which restarts from its own offset file. */
final class SingleBroker implements Deployment {

    private final Side side;
    private final Broker broker;
    private final Traffic traffic;
    private final Fault fault;

    SingleBroker(Side side, Broker broker, Fault fault) throws IOException, MQClientException {
        this.side = side;
        this.broker = broker;
        this.fault = fault;
        broker.start();
        traffic = side.traffic(broker);
    }

    @Override
    public Traffic traffic() {
        return traffic;
    }

    @Override
    public Fault fault() {
        return fault;
    }

    @Override
    public Broker repair() {
        return broker;
    }

    @Override
    public Duration cycle() {
        // Fractions of 5 s are multiples of the tuned interval, so each kill would directly follow a write.
        return side.kind() == BrokerKind.TUNED
                ? Broker.FLUSH_INTERVAL.plus(BrokerKind.TUNED_INTERVAL)
                : Broker.FLUSH_INTERVAL;
    }

    @Override
    public Instant awaitSave() throws IOException {
        return broker.awaitOffsetFlush();
    }

    @Override
    public Broker recover() throws IOException {
        broker.start();
        return broker;
    }

    @Override
    public void kill() {
        broker.kill();
    }
}
