package io.tidemark.scenarios.catalog;

import static io.tidemark.scenarios.rocketmq.Installation.HOST;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.failover.cluster.FreePorts;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Journal;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A broker and a consumer that uses POP are killed while messages are unacknowledged. The group's offsets have passed
 * those messages, so only the broker's checkpoints can bring them back.
 */
record Redelivery(Protocol protocol) implements Scenario {

    /** Each blocks one of the push consumer's 20 threads. */
    private static final int WITHHELD_PER_KILL = 4;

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
                ? runInsideProxy(side, broker)
                : side.stage().nameServer().address();
        broker.start();
        Traffic traffic = side.traffic(broker, protocol, address);
        List<Long> withheld = new ArrayList<>();
        int kills = side.stage().options().kills();
        traffic.consumer().startWithholding();
        traffic.producer().start();
        for (int kill = 0; kill < kills; kill++) {
            traffic.awaitFlow();
            Instant flush = side.awaitFlush(broker);
            withheld.addAll(withhold(side, traffic, broker));
            side.awaitPhase(flush, kill);
            traffic.killWith(broker);
            broker.start();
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
    private static List<Long> withhold(Side side, Traffic traffic, Broker broker) throws Exception {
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

    /** Configures the proxy's local mode, in which one process is both proxy and broker. Returns the gRPC address. */
    private static String runInsideProxy(Side side, Broker broker) throws IOException {
        FreePorts ports = new FreePorts();
        int grpcPort = ports.next(HOST);
        Path file = broker.installation().conf().resolve("rmq-proxy.json");
        new ObjectMapper()
                .writeValue(
                        file.toFile(),
                        Map.of(
                                "rocketMQClusterName",
                                "cluster-" + broker.name(),
                                "namesrvAddr",
                                side.stage().nameServer().address(),
                                "localServeAddr",
                                HOST,
                                "remotingAccessAddr",
                                HOST,
                                "grpcServerPort",
                                grpcPort,
                                "remotingListenPort",
                                ports.next(HOST),
                                "rocketmqMQClientNum",
                                1,
                                "minInvisibleTimeMillsForRecv",
                                1_000,
                                "grpcClientConsumerMinLongPollingTimeoutMillis",
                                1_000));
        broker.runInside("org.apache.rocketmq.proxy.ProxyStartup", "-pm", "local", "-pc", file.toString(), "-bc");
        return HOST + ":" + grpcPort;
    }
}
