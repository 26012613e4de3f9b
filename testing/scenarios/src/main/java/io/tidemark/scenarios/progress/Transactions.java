package io.tidemark.scenarios.progress;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.NameServer;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.scenarios.traffic.Workload;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.topic.TopicValidator;

/** Transactions that are committed only when the broker checks them. The pending ones are checked, but stay open. */
final class Transactions implements Work {
    private final Distribution release;
    private final NameServer nameServer;
    private final String topic;
    private final Producer producer;

    Transactions(Side side, Distribution release) throws MQClientException {
        this.release = release;
        this.nameServer = side.stage().nameServer();
        this.topic = "checked-" + side.name();
        this.producer = side.stage().own(new Producer(nameServer, topic, Workload.CHECKED));
    }

    @Override
    public String label() {
        return "transactions";
    }

    @Override
    public void prepare(Broker master) throws IOException {
        master.admin().createTopic(topic, Traffic.QUEUES);
    }

    @Override
    public void begin(Broker master) throws Exception {
        nameServer.awaitMaster(topic, master);
        producer.send(FINISHED);
        producer.keepOpen(true);
        producer.send(PENDING / 2);
    }

    /** RocketMQ 5 collects the records of commits in memory, and no offset can save those. */
    @Override
    public boolean isFinished(Broker master) throws IOException {
        return opRecords(master) >= FINISHED && Set.copyOf(copies(master)).size() == FINISHED;
    }

    private long opRecords(Broker master) throws IOException {
        String ops = TopicValidator.RMQ_SYS_TRANS_OP_HALF_TOPIC;
        if (release == Distribution.V4_9) {
            // This release writes a message for each record, and lets no client read them.
            return master.admin().ends(ops, 1).getOrDefault(0, 0L);
        }
        return master.admin().read(ops, 0).stream()
                .mapToInt(op -> new String(op.getBody(), US_ASCII).split(",", 0).length)
                .sum();
    }

    @Override
    public void leavePending(Broker master) throws Exception {
        producer.send(PENDING / 2);
    }

    @Override
    public void end() {
        producer.keepOpen(false);
    }

    @Override
    public Set<Long> expected(Broker master) throws IOException {
        return Workload.CHECKED.accepted(master, topic);
    }

    @Override
    public List<Long> copies(Broker master) throws IOException {
        return Traffic.copies(master, topic, Traffic.QUEUES);
    }
}
