package io.tidemark.scenarios.progress;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.NameServer;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.scenarios.traffic.Workload;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageConst;

/** A steady flow of timer messages, some of which fall due during the failure, and a few that are due long after it. */
final class Timers implements Work {
    private final NameServer nameServer;
    private final String topic;
    private final Producer producer;

    Timers(Side side) throws MQClientException {
        this.nameServer = side.stage().nameServer();
        this.topic = "timed-" + side.name();
        this.producer = side.stage().own(new Producer(nameServer, topic, Workload.TIMER));
    }

    @Override
    public String label() {
        return "timer messages";
    }

    @Override
    public void prepare(Broker master) throws IOException {
        master.admin().createTopic(topic, Traffic.QUEUES);
        Workload.TIMER.prepare(master);
    }

    @Override
    public void begin(Broker master) {
        nameServer.awaitMaster(topic, master);
        producer.start();
    }

    @Override
    public boolean isFinished(Broker master) throws IOException {
        return master.admin().ends(topic, 1).getOrDefault(0, 0L) >= FINISHED;
    }

    /** The producer's ids are not negative. */
    @Override
    public void leavePending(Broker master) throws IOException {
        Map<String, String> late = Map.of(MessageConst.PROPERTY_TIMER_DELAY_SEC, Long.toString(WAIT.toSeconds()));
        for (int id = -PENDING; id < 0; id++) {
            master.admin().send(topic, 0, late, Integer.toString(id).getBytes(US_ASCII));
        }
    }

    @Override
    public void end() throws InterruptedException {
        producer.stop();
    }

    @Override
    public Set<Long> expected(Broker master) throws IOException {
        return Workload.TIMER.accepted(master, topic);
    }

    @Override
    public List<Long> copies(Broker master) throws IOException {
        return Traffic.copies(master, topic, Traffic.QUEUES);
    }

    /** The broker delivers a second's messages at once. */
    @Override
    public int repeatsMax() {
        return Producer.MESSAGES_PER_SECOND;
    }

    @Override
    public boolean mustNotRepeat(long id) {
        return true;
    }
}
