package io.tidemark.scenarios.traffic;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageExt;

/** A process with RocketMQ's orderly push consumer. It uses no Tidemark code, and keeps the defaults for offsets. */
public final class OrderlyConsumerMain {

    private OrderlyConsumerMain() {}

    /** Consumes until the process is killed. */
    public static void main(String[] words) throws MQClientException {
        ConsumerArguments arguments = ConsumerArguments.parse(words);
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(arguments.group());
        arguments.configure(consumer);
        consumer.setPullTimeDelayMillsWhenException(200);
        consumer.subscribe(arguments.topic(), ConsumerArguments.FILTER);
        consumer.registerMessageListener((MessageListenerOrderly) (messages, context) -> {
            for (MessageExt message : messages) {
                arguments.journal().record(Long.parseLong(new String(message.getBody(), US_ASCII)), true);
            }
            return ConsumeOrderlyStatus.SUCCESS;
        });
        consumer.start();
        System.out.println(ConsumerArguments.STARTED);
    }
}
