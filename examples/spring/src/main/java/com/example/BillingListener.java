package com.example;

import io.tidemark.client.TidemarkClient;
import io.tidemark.rocketmq.TidemarkOffsetStore;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.spring.annotation.RocketMQMessageListener;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.apache.rocketmq.spring.core.RocketMQPushConsumerLifecycleListener;
import org.springframework.stereotype.Component;

/** Bills the messages of the topic "purchases", and keeps its offsets in Tidemark. */
@Component
@RocketMQMessageListener(topic = "purchases", consumerGroup = "invoicing")
public class BillingListener implements RocketMQListener<String>, RocketMQPushConsumerLifecycleListener {

    private final TidemarkClient tidemark;

    public BillingListener(TidemarkClient tidemark) {
        this.tidemark = tidemark;
    }

    /** Called by rocketmq-spring after it has configured the consumer, and before it starts it. */
    @Override
    @SuppressWarnings("deprecation") // setOffsetStore has no replacement
    public void prepareStart(DefaultMQPushConsumer consumer) {
        consumer.setOffsetStore(new TidemarkOffsetStore(tidemark, consumer.getConsumerGroup()));
    }

    @Override
    public void onMessage(String purchase) {
        System.out.println("billed " + purchase);
    }
}
