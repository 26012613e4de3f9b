package io.tidemark.scenarios.duplicates;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.toSet;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.traffic.Journal;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.topic.TopicValidator;

/**
 * Counts the messages that a successor writes again whatever its offsets are, because its log lacks the dead master's last work. They are
 * not part of the gain. The counts take nothing from the plug-in.
 */
final class UnavoidableRepeats {
    private UnavoidableRepeats() {}

    /** Counts a period's checks of transactions whose result is not in the log. RocketMQ 5 collects the results in memory first. */
    static long unrecordedChecks(Broker successor, Instant from, Instant to) throws IOException {
        Set<Long> recorded = successor.admin().read(TopicValidator.RMQ_SYS_TRANS_OP_HALF_TOPIC, 0).stream()
                .flatMap(op -> Stream.of(new String(op.getBody(), US_ASCII).split(",", 0)))
                .map(Long::valueOf)
                .collect(toSet());
        return successor.admin().read(TopicValidator.RMQ_SYS_TRANS_HALF_TOPIC, 0).stream()
                .filter(half -> half.getProperty(MessageConst.PROPERTY_TRANSACTION_CHECK_TIMES) != null)
                .filter(check -> check.getStoreTimestamp() >= from.toEpochMilli())
                .filter(check -> check.getStoreTimestamp() <= to.toEpochMilli())
                .filter(check -> !recorded.contains(check.getQueueOffset()))
                .count();
    }

    /** Counts the consumed messages that never reached the successor. Their delivery precedes the first copy in its log. */
    static long unreplicated(Broker successor, Traffic group) throws IOException {
        Map<Long, Long> firstStoredMillis = new HashMap<>();
        long stored = 0;
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            for (MessageExt message : successor.admin().read(group.topic(), queueId)) {
                firstStoredMillis.merge(Traffic.idOf(message), message.getStoreTimestamp(), Math::min);
                stored++;
            }
        }
        List<Journal.Delivery> deliveries = group.consumer().journal().deliveries();
        long early = deliveries.stream()
                .filter(delivery -> delivery.epochMillis() < firstStoredMillis.getOrDefault(delivery.id(), 0L))
                .count();
        // A consumer that keeps its offsets from the longer log skips as many copies, which cancels these repeats.
        return Math.min(early, Math.max(0, deliveries.size() - stored));
    }
}
