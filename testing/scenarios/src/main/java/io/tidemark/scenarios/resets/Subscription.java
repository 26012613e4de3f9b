package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.run.IdleGroup.allAt;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.clients.CountingConsumer;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * A group, one of its topics, and a broker that has that topic. Each queue gets the same number of messages, so counts and offsets are per
 * queue. A message's id is its offset times the number of queues plus its queue's id. Owned by one thread.
 */
final class Subscription {
    /** Longer than a long poll, a client's pause for a reset and a rebalance together. */
    static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(60);

    /** Longer than the 5 s between a consumer's periodic commits. */
    static final Duration COMMIT_CYCLE = Duration.ofSeconds(7);

    final Side side;
    final Stage stage;
    final Broker broker;
    final String topic;
    final String group;

    /** By offset, a time between the previous message and the one at that offset. mqadmin's reset names a time. */
    private final Map<Long, Long> boundaryMillis = new HashMap<>();

    private long end;

    /** Creates the topic and the group on a running master. */
    Subscription(Side side, Broker broker, String topic, String group) throws IOException {
        this.side = side;
        this.stage = side.stage();
        this.broker = broker;
        this.topic = topic;
        this.group = group;
        broker.admin().createTopic(topic, Traffic.QUEUES);
        broker.admin().createTopic(MixAll.getRetryTopic(group), 1);
        broker.admin().createGroup(group);
        broker.admin().addPastRetry(group);
        stage.nameServer().awaitMaster(topic, broker);
    }

    /** Starts a single broker, with the side's topic and group. */
    static Subscription onNewBroker(Side side, Distribution release) throws IOException {
        Broker broker = side.broker("broker", release, JavaRuntime.current());
        broker.start();
        return new Subscription(side, broker, side.topic(), side.group());
    }

    /** Sends messages until the queues end at each of these offsets in turn. Those offsets can then be the targets of resets. */
    void fillTo(long... ends) throws IOException, InterruptedException {
        for (long next : ends) {
            for (long id : ids(end, next)) {
                broker.admin()
                        .send(
                                topic,
                                (int) (id % Traffic.QUEUES),
                                Map.of(MessageConst.PROPERTY_TAGS, Traffic.TAG),
                                Long.toString(id).getBytes(US_ASCII));
            }
            end = next;
            broker.process()
                    .await(
                            topic + " ends at " + next,
                            () -> broker.admin().ends(topic, Traffic.QUEUES).equals(allAt(next)));
            // Keeps the boundary's millisecond apart from those of its neighbours.
            Thread.sleep(5);
            boundaryMillis.put(next, System.currentTimeMillis());
            Thread.sleep(5);
        }
    }

    /** Gives the stopped group an offset, as its last consumers would have. */
    void commit(long offset) throws IOException {
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            broker.admin().commit(topic, group, queueId, offset);
        }
        awaitInTidemark(offset);
    }

    /** Resets the group in Tidemark, or with mqadmin's requests on the stock side. Does not wait for the broker or the consumers. */
    void reset(long target) throws IOException, TidemarkException {
        if (side.hasPlugin()) {
            stage.tidemark().reset(broker, topic, group, allAt(target));
            return;
        }
        long millis = target == end ? -1 : timeOf(target);
        Map<String, ?> fields =
                Map.of("topic", topic, "group", group, "timestamp", millis, "isForce", true, "offset", -1);
        RemotingCommand response =
                stage.remoting().send(broker.address(), RequestCode.INVOKE_BROKER_TO_RESET_OFFSET, fields, null);
        if (response.getCode() == ResponseCode.CONSUMER_NOT_ONLINE) {
            commit(target);
        } else {
            Report.requireEqual("the code of the reset's response", response.getCode(), ResponseCode.SUCCESS);
        }
    }

    /** Returns a time that selects the message at this offset, which is 0 or an earlier end of the queues. */
    long timeOf(long offset) {
        return offset == 0 ? 0 : Objects.requireNonNull(boundaryMillis.get(offset));
    }

    /** Returns the offsets in a broker's table. Unlike a query, this does not look like a starting consumer. */
    Map<Integer, Long> offsetsAt(Broker member) throws IOException {
        return member.admin().offsets(topic, group);
    }

    void awaitAt(Broker member, long offset) {
        member.process()
                .await(
                        member + " has " + group + " at " + offset,
                        () -> offsetsAt(member).equals(allAt(offset)));
    }

    Map<Integer, Long> offsetsInTidemark() throws TidemarkException {
        return stage.tidemark().offsets(broker, topic, group);
    }

    /** Does nothing on the stock side. */
    void awaitInTidemark(long offset) {
        if (side.hasPlugin()) {
            stage.tidemark().awaitOffsets(broker, topic, group, allAt(offset));
        }
    }

    /** Returns whether the group has committed the ends of the queues, and no reset holds it. */
    boolean isSettled() throws IOException, TidemarkException {
        return (!side.hasPlugin()
                        || (!stage.tidemark().isHeld(broker, topic, group)
                                && offsetsInTidemark().equals(allAt(end))))
                && offsetsAt(broker).equals(allAt(end));
    }

    /** Returns a push consumer that has not been started. */
    CountingConsumer pushConsumer() throws MQClientException {
        CountingConsumer consumer = stage.own(new CountingConsumer(stage.nameServer(), topic, group));
        consumer.client.subscribe(topic, Traffic.TAG);
        return consumer;
    }

    /** Returns a lite pull consumer that has not been started. */
    /** Starts a consumer that finishes no message, and waits until it has stopped pulling from each queue of so many topics. */
    @SuppressWarnings("deprecation") // the client has no other way to its cache
    void startWithFullCache(CountingConsumer consumer, int topics) throws MQClientException {
        consumer.client.setPullThresholdForQueue(1);
        consumer.client.start();
        var caches = consumer.client
                .getDefaultMQPushConsumerImpl()
                .getRebalanceImpl()
                .getProcessQueueTable();
        broker.process()
                .await(
                        "the consumer's cache is full",
                        () -> caches.values().stream()
                                        .filter(queue -> queue.getMsgCount().get() > 0)
                                        .count()
                                == (long) topics * Traffic.QUEUES);
    }

    /** Pops once, and returns the ids of the messages, which stay invisible for the rest of the scenario. */
    List<Long> pop() throws IOException {
        return broker.admin().pop(topic, group, Duration.ofMinutes(30)).stream()
                .map(Traffic::idOf)
                .toList();
    }

    /** Returns another group with another topic on the same broker. */
    Subscription beside(String prefix) throws IOException {
        return new Subscription(side, broker, prefix + "-" + topic, prefix + "-" + group);
    }

    LitePullApplication litePullConsumer() {
        return stage.own(new LitePullApplication(stage.nameServer(), topic, group));
    }

    /** Waits until the broker lists a client as a consumer of the group. */
    void awaitRegistered(ClientConfig client) {
        broker.process()
                .await(
                        client.getInstanceName() + " has registered",
                        () -> stage.remoting()
                                .callForJson(
                                        broker.address(),
                                        RequestCode.GET_CONSUMER_LIST_BY_GROUP,
                                        Map.of("consumerGroup", group))
                                .toString()
                                .contains(client.getInstanceName()));
    }

    /** Sends one more message to each queue, and waits until the consumers have received those. */
    void sendAndAwait(Supplier<List<Long>> received) throws IOException, InterruptedException {
        fillTo(end + 1);
        broker.process().await(group + " receives new messages", () -> missing(received.get(), end - 1, end) == 0);
    }

    /** Requires a claim of the plug-in, and only prints it for stock. */
    void expect(String claim, boolean holds) {
        if (side.hasPlugin()) {
            stage.report().require("plug-in: " + claim, holds);
        } else {
            stage.report().note("stock: " + claim);
        }
    }

    /** Returns the number of messages between two offsets that have not been received. */
    static int missing(List<Long> received, long from, long to) {
        Set<Long> missing = ids(from, to);
        received.forEach(missing::remove);
        return missing.size();
    }

    /** Returns the number of deliveries of messages below an offset. */
    static long below(List<Long> received, long offset) {
        return received.stream().filter(id -> id < offset * Traffic.QUEUES).count();
    }

    static List<Long> receivedBy(List<CountingConsumer> consumers) {
        return consumers.stream()
                .flatMap(consumer -> consumer.received().stream())
                .toList();
    }

    private static Set<Long> ids(long from, long to) {
        return LongStream.range(from * Traffic.QUEUES, to * Traffic.QUEUES)
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
