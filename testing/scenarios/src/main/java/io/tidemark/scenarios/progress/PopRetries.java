package io.tidemark.scenarios.progress;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.FailingPopConsumer;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Messages whose first POP times out, so that the broker writes a retry. */
final class PopRetries implements Work {
    private final String topic;
    private final String group;
    private final String retryTopic;
    private final FailingPopConsumer consumer;
    private int sent;

    PopRetries(Side side, List<Broker> members) {
        Stage stage = side.stage();
        this.topic = "popped-" + side.name();
        this.group = side.group();
        this.retryTopic = FailingPopConsumer.retryTopic(topic, group);
        this.consumer = stage.own(new FailingPopConsumer(stage.nameServer(), stage.remoting(), members, topic, group));
    }

    @Override
    public String label() {
        return "POP retries";
    }

    @Override
    public void prepare(Broker master) throws IOException {
        master.admin().createGroup(group);
        master.admin().createTopic(retryTopic, 1);
        master.admin().createTopic(topic, Traffic.QUEUES);
    }

    @Override
    public void begin(Broker master) throws IOException {
        send(master, FINISHED);
    }

    @Override
    public boolean isFinished(Broker master) {
        return Set.copyOf(consumer.retried()).size() == FINISHED;
    }

    @Override
    public void leavePending(Broker master) throws IOException {
        consumer.timeOutAfter(WAIT);
        send(master, PENDING);
        master.process()
                .await("all messages have failed", () -> expected(master).size() == sent);
    }

    @Override
    public Set<Long> expected(Broker master) {
        return Set.copyOf(consumer.failed());
    }

    @Override
    public List<Long> copies(Broker master) throws IOException {
        return Traffic.copies(master, retryTopic, 1);
    }

    /** Sends one message at a time until retries arrive, so that more of them fall due during the next seconds. */
    void keepBusy(Broker master) {
        await(master + " writes retries")
                .atMost(ClusterNode.PATIENCE)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> {
                    send(master, 1);
                    return consumer.retried().size() >= FINISHED;
                });
    }

    private void send(Broker master, int count) throws IOException {
        // A stock broker of 5.1 drops the retry of a message that is stored during its POP, without any fault.
        synchronized (consumer) {
            for (int end = sent + count; sent < end; sent++) {
                master.admin()
                        .send(
                                topic,
                                sent % Traffic.QUEUES,
                                Map.of(),
                                Integer.toString(sent).getBytes(US_ASCII));
            }
        }
    }
}
