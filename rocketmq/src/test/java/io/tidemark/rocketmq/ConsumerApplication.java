package io.tidemark.rocketmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.client.TidemarkClient;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.PullResult;
import org.apache.rocketmq.client.consumer.PullStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.client.consumer.store.OffsetStore;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.Nullable;

/**
 * A program that runs two groups of each given {@link ConsumerKind} on the RocketMQ client of its class path. Prints the
 * group and body of each message, and shuts down when it receives input.
 */
@SuppressWarnings("deprecation") // uses the API that all clients share
final class ConsumerApplication {

    private interface Poll {
        void run() throws Exception;
    }

    private final String nameServer;
    private final String topic;
    private final MessageQueue queue;
    private final List<Poll> polls = new ArrayList<>();
    private final List<Runnable> shutdowns = new ArrayList<>();

    private ConsumerApplication(String nameServer, String topic) {
        this.nameServer = nameServer;
        this.topic = topic;
        this.queue = new MessageQueue(topic, RocketMqCluster.BROKER, 0);
    }

    /** Takes the name server, the topic, Tidemark's nodes, whether one group of each kind uses Tidemark, and the kinds. */
    public static void main(String[] arguments) throws Exception {
        ConsumerApplication application = new ConsumerApplication(arguments[0], arguments[1]);
        boolean migrated = Boolean.parseBoolean(arguments[3]);
        try (TidemarkClient client =
                TidemarkClient.builder().servers(arguments[2].split(",")).build()) {
            for (int i = 4; i < arguments.length; i++) {
                ConsumerKind kind = ConsumerKind.valueOf(arguments[i]);
                application.start(kind, false, null);
                application.start(kind, true, migrated ? application.store(client, kind) : null);
            }
            while (System.in.available() == 0) {
                for (Poll poll : application.polls) {
                    poll.run();
                }
                Thread.sleep(100);
            }
            application.shutdowns.forEach(Runnable::run);
        }
        System.exit(0);
    }

    private OffsetStore store(TidemarkClient client, ConsumerKind kind) {
        OffsetStore store = new TidemarkOffsetStore(client, kind.storeGroup(topic));
        return kind == ConsumerKind.WRAPPED || kind.isHidden() ? wrap(store) : store;
    }

    static OffsetStore wrap(OffsetStore wrapped) {
        return (OffsetStore) Proxy.newProxyInstance(
                OffsetStore.class.getClassLoader(),
                new Class<?>[] {OffsetStore.class},
                (proxy, method, arguments) -> method.invoke(wrapped, arguments));
    }

    private void start(ConsumerKind kind, boolean moves, @Nullable OffsetStore store) throws MQClientException {
        String group = kind.group(topic, moves);
        if (kind.isLite()) {
            startLite(kind, group, store);
        } else if (kind == ConsumerKind.PULL) {
            startPull(group, store);
        } else {
            startPush(kind, group, store);
        }
    }

    private void startPush(ConsumerKind kind, String group, @Nullable OffsetStore store) throws MQClientException {
        RPCHook hook = kind == ConsumerKind.REJECTED && store != null ? new FailingQueries() : null;
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(group, hook, new AllocateMessageQueueAveragely());
        configure(consumer, hook == null ? kind.qualified("shared") : "rejected");
        if (kind.hasNamespace()) {
            consumer.setNamespace(ConsumerKind.NAMESPACE_NAME);
        }
        consumer.setOffsetStore(store);
        consumer.subscribe(topic, "*");
        if (kind == ConsumerKind.ORDERLY) {
            consumer.registerMessageListener((MessageListenerOrderly) (messages, context) -> {
                print(group, messages);
                return ConsumeOrderlyStatus.SUCCESS;
            });
        } else {
            consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
                print(group, messages);
                return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
            });
        }
        consumer.start();
        shutdowns.add(consumer::shutdown);
    }

    private void startLite(ConsumerKind kind, String group, @Nullable OffsetStore store) throws MQClientException {
        DefaultLitePullConsumer consumer = new DefaultLitePullConsumer(group);
        configure(consumer, "shared");
        consumer.setOffsetStore(store);
        if (kind == ConsumerKind.LITE_SUBSCRIBED) {
            consumer.subscribe(topic, "*");
        } else {
            consumer.assign(List.of(queue));
        }
        consumer.start();
        polls.add(() -> {
            print(group, consumer.poll(0));
            consumer.commitSync();
        });
        shutdowns.add(consumer::shutdown);
    }

    private void startPull(String group, @Nullable OffsetStore store) throws MQClientException {
        DefaultMQPullConsumer consumer = new DefaultMQPullConsumer(group);
        configure(consumer, "shared");
        consumer.setOffsetStore(store);
        consumer.setRegisterTopics(Set.of(topic));
        consumer.start();
        polls.add(() -> {
            // The rebalancing that assigns the queue discards its offset in memory.
            if (consumer.fetchMessageQueuesInBalance(topic).isEmpty()) {
                return;
            }
            long offset = consumer.fetchConsumeOffset(queue, false);
            if (offset >= -1) {
                PullResult result =
                        consumer.pull(queue, "*", offset == -1 ? consumer.maxOffset(queue) : offset, 32, 30_000);
                if (result.getPullStatus() == PullStatus.FOUND) {
                    print(group, result.getMsgFoundList());
                }
                consumer.updateConsumeOffset(queue, result.getNextBeginOffset());
            }
        });
        shutdowns.add(consumer::shutdown);
    }

    /** Takes an Object, or the verifier would load the lite pull consumer, which the oldest client lacks. */
    private void configure(Object consumer, String instance) {
        ClientConfig config = (ClientConfig) consumer;
        config.setNamesrvAddr(nameServer);
        config.setInstanceName(instance);
        config.setHeartbeatBrokerInterval(1_000);
        config.setPollNameServerInterval(2_000);
        config.setPersistConsumerOffsetInterval(500);
        try {
            config.setMqClientApiTimeout(30_000); // a start fails if its first request times out on a busy machine
        } catch (NoSuchMethodError e) {
            System.out.println("this client keeps its fixed timeout: " + e);
        }
    }

    private static void print(String group, List<MessageExt> messages) {
        messages.forEach(message -> System.out.println(group + " " + new String(message.getBody(), UTF_8)));
    }

    /** Gives each offset query a code that the broker does not know. */
    private static final class FailingQueries implements RPCHook {

        @Override
        public void doBeforeRequest(String address, RemotingCommand request) {
            if (request.getCode() == RequestCode.QUERY_CONSUMER_OFFSET) {
                request.setCode(Short.MAX_VALUE);
            }
        }

        @Override
        public void doAfterResponse(String address, RemotingCommand request, RemotingCommand response) {}
    }
}
