package io.tidemark.scenarios.restarts;

import io.tidemark.scenarios.clients.WithholdingKills;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.Proxy;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Tally;
import java.util.Locale;

/**
 * A broker and a consumer that uses POP are killed while messages are unacknowledged. The group's offsets have passed
 * those messages, so only the broker's checkpoints can bring them back.
 */
public record Redelivery(Protocol protocol) implements Scenario {

    @Override
    public String name() {
        return protocol.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String description() {
        return label() + ": killed with the broker while messages are unacknowledged";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(3);
        stage.report().compare(label(), stage.sideBySide(this::run), 3);
    }

    private Distribution release() {
        return protocol == Protocol.GRPC ? Distribution.PROXY : Distribution.V5_5;
    }

    private String label() {
        return (protocol == Protocol.GRPC ? "gRPC client through the proxy, " : "POP consumer, ")
                + release().version();
    }

    private Tally run(Side side) throws Exception {
        Broker broker = side.broker("broker", release(), JavaRuntime.current());
        broker.set("timerWheelEnable", true);
        String address = protocol == Protocol.GRPC
                ? Proxy.runInside(broker, side.stage().nameServer())
                : side.stage().nameServer().address();
        broker.start();
        return new WithholdingKills(side, broker, side.traffic(broker, protocol, address)).run();
    }
}
