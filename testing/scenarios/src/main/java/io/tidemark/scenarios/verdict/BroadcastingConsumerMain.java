package io.tidemark.scenarios.verdict;

import io.tidemark.scenarios.rocketmq.Installation;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.remoting.protocol.heartbeat.MessageModel;

/** A process with RocketMQ's broadcasting push consumer, which writes its offsets below its home directory. */
public final class BroadcastingConsumerMain {

    private BroadcastingConsumerMain() {}

    /** Consumes until the process is killed. The arguments are the name server, the topic and the group. */
    public static void main(String[] words) throws MQClientException {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(words[2]);
        consumer.setNamesrvAddr(words[0]);
        consumer.setClientIP(Installation.HOST);
        consumer.setMqClientApiTimeout(20_000);
        consumer.setHeartbeatBrokerInterval(1_000);
        consumer.setMessageModel(MessageModel.BROADCASTING);
        consumer.subscribe(words[1], "*");
        consumer.registerMessageListener(
                (MessageListenerConcurrently) (messages, context) -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS);
        consumer.start();
    }
}
