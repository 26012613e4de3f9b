package io.tidemark.scenarios.lag;

import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.stream.Stream;

/** Resets a stopped group with the targets that only its broker can resolve. Its queue gets two batches of messages. */
final class QueueResets {
    private static final String TOPIC = "invoices";
    private static final String GROUP = "accounting";
    private static final long BATCH = 5;

    private final Stage stage;
    private final Broker broker;
    private final Instant afterFirstBatch;

    /** Sends the first batch. The second must follow much later, because a duration has to end between the two. */
    QueueResets(Stage stage, Broker broker) throws IOException {
        this.stage = stage;
        this.broker = broker;
        broker.admin().createTopic(TOPIC, 1);
        broker.admin().createGroup(GROUP);
        sendBatch();
        broker.admin().commit(TOPIC, GROUP, 0, 2);
        afterFirstBatch = Instant.now();
    }

    void check(StatusWatch statuses) throws IOException, InterruptedException {
        Instant between = afterFirstBatch.plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
        sendBatch();
        reset(2 * BATCH, "--to-latest");
        reset(BATCH, "--to-datetime", between.toString());
        reset(0, "--to-earliest");
        stage.report().check("a group that was reset is REWOUND", () -> statuses.await(GROUP, GroupStatus.REWOUND));
        reset(BATCH, "--by-duration", Duration.between(between, Instant.now()).toSeconds() + "s");
    }

    private void reset(long expected, String... target) throws InterruptedException {
        stage.report().check("offsets reset " + String.join(" ", target) + " sets offset " + expected, () -> {
            Stream<String> command = Stream.of("offsets", "reset", "--group", GROUP, "--topic", TOPIC, "--execute");
            new OperatorTools(stage)
                    .tidemark(Stream.concat(command, Stream.of(target)).toArray(String[]::new));
            stage.tidemark().awaitOffsets(broker, TOPIC, GROUP, Map.of(0, expected));
            Tidemark.awaitValue(
                    "the broker's offsets", () -> broker.admin().offsets(TOPIC, GROUP), Map.of(0, expected));
        });
    }

    private void sendBatch() throws IOException {
        for (int i = 0; i < BATCH; i++) {
            broker.admin().send(TOPIC, 0, Map.of(), new byte[1]);
        }
    }
}
