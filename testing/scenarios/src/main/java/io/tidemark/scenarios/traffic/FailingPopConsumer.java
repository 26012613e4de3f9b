package io.tidemark.scenarios.traffic;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.NameServer;
import io.tidemark.scenarios.rocketmq.Remoting;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.common.KeyBuilder;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.header.ExtraInfoUtil;

/**
 * A POP consumer that lets the first attempt of each numbered message time out, and acknowledges its retry. It runs in this process,
 * and follows the name server to each new master. Thread-safe; holds its monitor during each POP.
 */
public final class FailingPopConsumer implements AutoCloseable {
    private static final long POLL_MILLIS = 100;

    private final NameServer nameServer;
    private final Remoting remoting;
    private final List<Broker> members;
    private final String topic;
    private final String group;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Queue<Long> failed = new ConcurrentLinkedQueue<>();
    private final Queue<Long> retried = new ConcurrentLinkedQueue<>();
    private volatile Duration invisible = Duration.ofSeconds(3);
    private volatile String lastFailure = "none";

    /** Starts to consume. The members of the replica set need {@code timerWheelEnable}, the topic and the group. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task records its own failures
    public FailingPopConsumer(
            NameServer nameServer, Remoting remoting, List<Broker> members, String topic, String group) {
        this.nameServer = nameServer;
        this.remoting = remoting;
        this.members = List.copyOf(members);
        this.topic = topic;
        this.group = group;
        thread.scheduleWithFixedDelay(this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns the topic to which a broker writes a group's retries. It has one queue. */
    public static String retryTopic(String topic, String group) {
        return KeyBuilder.buildPopRetryTopicV1(topic, group);
    }

    /** Sets after how long the following attempts time out. */
    public void timeOutAfter(Duration duration) {
        invisible = duration;
    }

    /** Returns an id for each first attempt. */
    public List<Long> failed() {
        return List.copyOf(failed);
    }

    /** Returns an id for each retry that a broker has delivered, whether or not its acknowledgement arrived. */
    public List<Long> retried() {
        return List.copyOf(retried);
    }

    public String lastFailure() {
        return lastFailure;
    }

    private synchronized void poll() {
        try {
            String master = nameServer.masterAddress(members.get(0).name());
            for (Broker member : members) {
                if (member.address().equals(master)) {
                    consume(master, member.admin().pop(topic, group, invisible));
                }
            }
        } catch (IOException | RuntimeException e) {
            // The master may be down.
            lastFailure = e.toString();
        }
    }

    private void consume(String master, List<MessageExt> messages) throws IOException {
        for (MessageExt message : messages) {
            (message.getReconsumeTimes() == 0 ? failed : retried)
                    .add(Long.parseLong(new String(message.getBody(), US_ASCII)));
        }
        for (MessageExt message : messages) {
            if (message.getReconsumeTimes() > 0) {
                String receipt = message.getProperty(MessageConst.PROPERTY_POP_CK);
                remoting.call(
                        master,
                        RequestCode.ACK_MESSAGE,
                        Map.of(
                                "consumerGroup", group,
                                "topic", retryTopic(topic, group),
                                "queueId", message.getQueueId(),
                                "extraInfo", receipt,
                                "offset", ExtraInfoUtil.getQueueOffset(ExtraInfoUtil.split(receipt))));
            }
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
