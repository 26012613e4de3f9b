package io.tidemark.scenarios.traffic;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageExt;

/** A process with RocketMQ's push consumer. It uses no Tidemark code, and keeps the defaults that concern offsets. */
public final class PushConsumerMain {

    private PushConsumerMain() {}

    /** Consumes until the process is killed. */
    public static void main(String[] words) throws MQClientException {
        ConsumerArguments arguments = ConsumerArguments.parse(words);
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(arguments.group());
        consumer.setNamesrvAddr(arguments.address());
        consumer.setClientIP("127.0.0.1");
        consumer.setPollNameServerInterval(500);
        // The start fails if the first request to the name server times out, as it can on a busy machine.
        consumer.setMqClientApiTimeout(20_000);
        consumer.setHeartbeatBrokerInterval(1_000);
        consumer.setPullTimeDelayMillsWhenException(200);
        if (arguments.protocol() == Protocol.POP) {
            consumer.setClientRebalance(false);
            consumer.setPopInvisibleTime(ConsumerArguments.INVISIBLE_MILLIS);
        }
        consumer.subscribe(arguments.topic(), ConsumerArguments.FILTER);
        consumer.registerMessageListener(
                (MessageListenerConcurrently) (messages, context) -> consume(arguments, messages));
        consumer.start();
        System.out.println(ConsumerArguments.STARTED);
    }

    private static ConsumeConcurrentlyStatus consume(ConsumerArguments arguments, List<MessageExt> messages) {
        for (MessageExt message : messages) {
            boolean withheld = arguments.withholding() && ConsumerArguments.WITHHOLD_TAG.equals(message.getTags());
            boolean fails = message.getUserProperty(Workload.FAIL_ONCE) != null && message.getReconsumeTimes() == 0;
            arguments.journal().record(Long.parseLong(new String(message.getBody(), US_ASCII)), !withheld && !fails);
            if (fails) {
                return ConsumeConcurrentlyStatus.RECONSUME_LATER;
            }
            while (withheld) {
                LockSupport.park(); // Any result of the listener would be reported to the broker.
            }
        }
        return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
    }
}
