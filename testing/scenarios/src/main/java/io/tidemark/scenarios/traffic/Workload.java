package io.tidemark.scenarios.traffic;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.topic.TopicValidator;

/** The kind of messages that a producer sends. All but plain messages wait in a system topic of the broker. */
public enum Workload {
    PLAIN,
    /** Messages with delay level 1, which is 1 s. */
    DELAYED,
    /** Plain messages. The push consumer fails every tenth at its first attempt, so it returns through a delay level. */
    RETRIED,
    /** Messages for the timer wheel of RocketMQ 5, due after 2 s. */
    TIMER,
    /** Transactional messages. The producer commits each, and responds to each check with a commit. */
    TRANSACTIONAL,
    /** Transactional messages that the producer commits only when the broker checks them. */
    CHECKED;

    /** The property of a message that the push consumer and the gRPC consumer fail once. */
    public static final String FAIL_ONCE = "failOnce";

    private static final String TIMER_TOPIC = "rmq_sys_wheel_timer";

    /** Adds the settings that this workload needs to a broker that has not started yet. */
    public void configure(Broker broker) {
        switch (this) {
            case PLAIN, DELAYED -> {}
            // A first retry has level 3, which is 10 s by default.
            case RETRIED -> broker.set("messageDelayLevel", "1s 1s 2s");
            case TIMER -> {
                broker.set("timerWheelEnable", true);
                broker.set("validateSystemTopicWhenUpdateTopic", false);
            }
            case TRANSACTIONAL -> broker.set("transactionCheckInterval", 3_000);
            case CHECKED -> {
                broker.set("transactionCheckInterval", 3_000);
                broker.set("transactionTimeOut", 1_000);
                // A commit whose record is still in memory at the next check is made twice.
                broker.set("transactionOpBatchInterval", 1_000);
                broker.set("transactionCheckMax", 1_000);
            }
        }
    }

    /** Lets {@link #accepted} read a running broker. RocketMQ 5.1 stores timer messages without creating their topic. */
    public void prepare(Broker broker) throws IOException {
        if (this == TIMER && !broker.admin().hasTopic(TIMER_TOPIC)) {
            broker.admin().createTopic(TIMER_TOPIC, 1);
        }
    }

    boolean isTransactional() {
        return this == TRANSACTIONAL || this == CHECKED;
    }

    Message message(String topic, String tag, long id) {
        Message message = new Message(topic, tag, Long.toString(id).getBytes(US_ASCII));
        if (this == DELAYED) {
            message.setDelayTimeLevel(1);
        } else if (this == TIMER) {
            message.setDelayTimeSec(2);
        } else if (this == RETRIED && id % 10 == 0) {
            message.putUserProperty(FAIL_ONCE, "true");
        }
        return message;
    }

    /** Returns the ids of a topic's messages that a broker has accepted into a system topic, whether or not it has delivered them. */
    public Set<Long> accepted(Broker broker, String topic) throws IOException {
        return accepted(broker).stream()
                .filter(message -> topic.equals(message.getProperty(MessageConst.PROPERTY_REAL_TOPIC)))
                .map(Traffic::idOf)
                .collect(Collectors.toSet());
    }

    private List<MessageExt> accepted(Broker broker) throws IOException {
        return switch (this) {
            case PLAIN, RETRIED -> List.of();
            case DELAYED -> broker.admin().read(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, 0);
            case TIMER -> broker.admin().read(TIMER_TOPIC, 0);
            case TRANSACTIONAL, CHECKED -> broker.admin().read(TopicValidator.RMQ_SYS_TRANS_HALF_TOPIC, 0);
        };
    }

    /** Returns whether the broker's offset in the system topic shows messages that it has yet to process. */
    boolean hasBacklog(Broker broker) throws IOException {
        return switch (this) {
            case PLAIN, TIMER -> false;
            case DELAYED -> !broker.admin().hasDelivered(1);
            case RETRIED -> !broker.admin().hasDelivered(3);
            case TRANSACTIONAL, CHECKED -> {
                String half = TopicValidator.RMQ_SYS_TRANS_HALF_TOPIC;
                Map<Integer, Long> checked = broker.admin().offsets(half, MixAll.CID_SYS_RMQ_TRANS);
                yield !checked.equals(broker.admin().ends(half, 1));
            }
        };
    }
}
