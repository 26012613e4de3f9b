package io.tidemark.scenarios.chaos;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * A topic and its groups that are seconds old at a fault. One group lets its POP time out, and one gives up on each message, so the broker
 * creates a retry topic and a topic of dead letters. Both sites get the same bodies. Owned by one thread.
 */
final class Newcomers {
    private static final int MESSAGES = 4;
    private static final int PULL_SIZE = 32;
    /** A new master needs some seconds for its first retries, and a stock one first repeats up to a minute of them. */
    private static final Duration ARRIVAL_MAX = Duration.ofSeconds(40);

    private final Site site;
    private final String label;
    private final String topic;
    private final String popping;
    private final String rejecting;
    private final Set<String> received = new TreeSet<>();

    Newcomers(Site site, String label, int fault) {
        this.site = site;
        this.label = label;
        this.topic = site.own(label + "-" + fault);
        this.popping = "popping-" + topic;
        this.rejecting = "rejecting-" + topic;
    }

    String topic() {
        return topic;
    }

    /** Sends the messages to the topic, which must exist, and fails their first attempts. */
    void arrive(Broker master, Duration timeout) throws IOException {
        for (int id = 0; id < MESSAGES; id++) {
            send(master, id, Map.of());
        }
        master.process()
                .await(
                        topic + " has its messages",
                        () -> master.admin().ends(topic, 1).containsValue((long) MESSAGES));
        if (site.hasTimers()) {
            master.process()
                    .await(
                            popping + " gets its messages",
                            () -> !master.admin().pop(topic, popping, timeout).isEmpty());
        }
        reject(master);
        for (int id = MESSAGES; id < 2 * MESSAGES; id++) {
            // They fall due before, during and after the fault.
            send(
                    master,
                    id,
                    site.hasTimers()
                            ? Map.of(
                                    MessageConst.PROPERTY_TIMER_DELAY_SEC,
                                    Long.toString(timeout.toSeconds() + 1 + 3L * (id - MESSAGES)))
                            : Map.of(MessageConst.PROPERTY_DELAY_TIME_LEVEL, Integer.toString(1 + id % 3)));
        }
    }

    /** Lets the groups continue, and returns the bodies that they have received in time. */
    Set<String> collect(Broker master) throws Exception {
        String deadLetters = MixAll.getDLQTopic(rejecting);
        Trial.holdsWithin(ARRIVAL_MAX, Duration.ofMillis(300), () -> {
            reject(master);
            if (master.admin().hasTopic(deadLetters)) {
                add("dead letter", master.admin().read(deadLetters, 0));
            }
            if (site.hasTimers()) {
                add("POP", master.admin().pop(topic, popping, Duration.ofDays(1)));
            }
            return received.size() == expected();
        });
        return received;
    }

    int expected() {
        return (site.hasTimers() ? 4 : 2) * MESSAGES;
    }

    private void reject(Broker master) throws IOException {
        long offset = master.admin().queryOffset(topic, rejecting, 0).orElse(0L);
        RemotingCommand response = master.admin().sendPull(topic, rejecting, 0, offset, PULL_SIZE, false);
        if (response.getCode() == ResponseCode.SUCCESS) {
            for (MessageExt message : MessageDecoder.decodes(ByteBuffer.wrap(response.getBody()))) {
                master.admin().sendBack(message, rejecting, -1);
            }
        }
        String next =
                response.getExtFields() == null ? null : response.getExtFields().get("nextBeginOffset");
        if (next == null) {
            throw new IOException("a pull from " + master + " failed: " + response);
        }
        master.admin().sendPull(topic, rejecting, 0, Long.parseLong(next), 1, true);
    }

    private void add(String how, List<MessageExt> messages) {
        messages.forEach(message -> received.add(label + " " + how + " " + Traffic.idOf(message)));
    }

    private void send(Broker master, int id, Map<String, String> properties) throws IOException {
        master.admin().send(topic, 0, properties, Integer.toString(id).getBytes(US_ASCII));
    }
}
