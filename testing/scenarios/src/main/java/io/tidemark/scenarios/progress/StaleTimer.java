package io.tidemark.scenarios.progress;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.message.MessageConst;

/** Edits a broker's timer log into the state that remains when a deposed master's log is truncated, and then grows again. */
final class StaleTimer implements Scenario {
    /** Where an entry of the timer log has its message's log position. */
    private static final int POSITION_FIELD = 28;

    @Override
    public String name() {
        return "stale-timer";
    }

    @Override
    public String description() {
        return "a timer entry points at an ordinary message, and later timer messages are still delivered";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Sides<List<Long>> delivered = stage.sideBySide(StaleTimer::deliver);
        stage.report()
                .require(
                        "with the plug-in, the topic has " + delivered.plugin(),
                        delivered.plugin().equals(List.of(0L, 2L)));
        stage.report()
                .fault("a stock broker stops delivering", delivered.stock().equals(List.of(0L)));
    }

    private static List<Long> deliver(Side side) throws Exception {
        Broker broker = side.broker("broker", Distribution.V5_5_1, JavaRuntime.current());
        broker.set("timerWheelEnable", true);
        broker.start();
        broker.admin().createTopic(side.topic(), 1);
        side.meet();
        send(broker, side.topic(), 0, Map.of());
        send(broker, side.topic(), 1, Map.of(MessageConst.PROPERTY_TIMER_DELAY_SEC, "5"));
        pointFirstTimerAtFirstMessage(broker);
        send(broker, side.topic(), 2, Map.of(MessageConst.PROPERTY_TIMER_DELAY_SEC, "7"));
        Trial.holdsWithin(
                Duration.ofSeconds(15),
                () -> Traffic.copies(broker, side.topic(), 1).contains(2L));
        return Traffic.copies(broker, side.topic(), 1);
    }

    /** The broker maps the file, so it sees the change. */
    private static void pointFirstTimerAtFirstMessage(Broker broker) throws IOException {
        Path path = broker.store().resolve("timerlog/00000000000000000000");
        broker.process().await(broker + " has a timer log", () -> Files.exists(path) && Files.size(path) > 0);
        try (RandomAccessFile log = new RandomAccessFile(path.toFile(), "rw")) {
            broker.process().await(broker + " has scheduled the message", () -> {
                log.seek(POSITION_FIELD);
                return log.readLong() > 0;
            });
            log.seek(POSITION_FIELD);
            log.writeLong(0);
        }
    }

    private static void send(Broker broker, String topic, int id, Map<String, String> properties) throws IOException {
        broker.admin().send(topic, 0, properties, Integer.toString(id).getBytes(US_ASCII));
    }
}
