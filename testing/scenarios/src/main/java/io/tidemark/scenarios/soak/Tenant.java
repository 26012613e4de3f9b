package io.tidemark.scenarios.soak;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.BrokerAdmin;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.NameServer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.MixAll;

/** A short-lived topic with a push consumer, and further groups that only pull. Owned by one thread. */
final class Tenant {

    private static final int GROUPS = 3;

    private final String topic;
    private final List<Broker> members;
    private final DefaultMQPushConsumer consumer;
    private long sent;

    /** @param members the master first */
    Tenant(String topic, List<Broker> members, NameServer nameServer, AtomicLong received)
            throws IOException, MQClientException {
        this.topic = topic;
        this.members = members;
        members.get(0).admin().createTopic(topic, 1);
        nameServer.awaitMaster(topic, members.get(0));
        consumer = new DefaultMQPushConsumer(group(0));
        consumer.setNamesrvAddr(nameServer.address());
        consumer.setClientIP(Installation.HOST);
        consumer.subscribe(topic, "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            received.addAndGet(messages.size());
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        consumer.start();
    }

    void sendAndPull() throws IOException {
        BrokerAdmin master = members.get(0).admin();
        master.send(topic, 0, Map.of(), new byte[100]);
        master.sendPull(topic, group(1 + sent % (GROUPS - 1)), 0, sent, 1, true);
        sent++;
    }

    void delete() throws IOException {
        consumer.shutdown();
        for (Broker member : members) {
            for (int number = 0; number < GROUPS; number++) {
                member.admin().deleteGroup(group(number));
            }
            member.admin().deleteTopic(MixAll.getRetryTopic(group(0)));
            member.admin().deleteTopic(topic);
        }
    }

    private String group(long number) {
        return topic + "-group-" + number;
    }
}
