package io.tidemark.rocketmq;

import io.tidemark.client.TidemarkClient;
import java.lang.reflect.Method;
import java.util.concurrent.Callable;
import org.apache.rocketmq.client.consumer.DefaultMQPullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;

/** A program that starts consumers with default settings beside a producer, and prints which of them are refused. Takes a name server. */
@SuppressWarnings("deprecation") // RocketMQ deprecates the pull consumer, and a push consumer's setOffsetStore
final class BroadcastingStart {

    private BroadcastingStart() {}

    public static void main(String[] arguments) throws Exception {
        // RocketMQ's threads would keep the JVM alive after a failure.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            System.out.println("result: " + failure);
            System.exit(1);
        });
        System.setProperty("rocketmq.namesrv.addr", arguments[0]);
        // No consumer gets a queue, so nothing is asked of Tidemark.
        try (TidemarkClient client =
                TidemarkClient.builder().servers("127.0.0.1:1").build()) {
            new DefaultMQProducer("producer").start();
            for (String model : new String[] {"BROADCASTING", "CLUSTERING"}) {
                DefaultMQPushConsumer push = new DefaultMQPushConsumer("push-" + model);
                push.setOffsetStore(new TidemarkOffsetStore(client, push.getConsumerGroup()));
                push.registerMessageListener(
                        (MessageListenerConcurrently) (messages, context) -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS);
                start(push, model, () -> {
                    push.start();
                    return "started";
                });
                DefaultMQPullConsumer pull = new DefaultMQPullConsumer("pull-" + model);
                pull.setOffsetStore(new TidemarkOffsetStore(client, pull.getConsumerGroup()));
                start(pull, model, () -> {
                    pull.start();
                    return "started";
                });
            }
        }
        System.exit(0);
    }

    /** Sets the model by reflection, because 5.1 moved its class to another package. */
    private static void start(Object consumer, String model, Callable<String> start) throws Exception {
        Class<?> type = consumer.getClass().getMethod("getMessageModel").getReturnType();
        Method setter = consumer.getClass().getMethod("setMessageModel", type);
        setter.invoke(consumer, type.getField(model).get(null));
        String result;
        try {
            result = start.call();
        } catch (IllegalStateException e) {
            result = "refused";
        }
        System.out.println("result: " + model + " " + result);
    }
}
