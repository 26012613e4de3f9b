package io.tidemark.scenarios.run;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.client.GroupSummary;
import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** The 100,000 positions of a large broker, whose groups do not run. */
public final class IdlePositions {

    private static final int TOPICS = 50;
    private static final int GROUPS = 500;

    public static final int COUNT = TOPICS * GROUPS * Traffic.QUEUES;

    private IdlePositions() {}

    /** Fills a new store as a stock broker, and starts the broker with the positions in its offset file. */
    public static void startWith(Side side, Broker broker) throws IOException, InterruptedException {
        broker.unset("tidemarkServers");
        broker.start();
        side.createTopicAndGroup(broker);
        Map<String, Map<Integer, Long>> table = createIdleTopics(side, broker);
        broker.stop();
        new ObjectMapper().writeValue(broker.offsetFile().toFile(), Map.of("offsetTable", table));
        if (side.hasPlugin()) {
            broker.set("tidemarkServers", side.stage().tidemark().servers());
        }
        broker.start();
        if (side.hasPlugin()) {
            Tidemark.awaitValue(
                    "the idle positions in Tidemark", () -> countIn(side.stage().tidemark()), (long) COUNT);
        }
    }

    private static long countIn(Tidemark tidemark) throws TidemarkException {
        return tidemark.client().listGroups().stream()
                .filter(group -> group.group().startsWith("group-"))
                .mapToLong(GroupSummary::positions)
                .sum();
    }

    /** Each queue gets a message and each position is 1, so that the plug-in's clamp has to look at the queues. */
    private static Map<String, Map<Integer, Long>> createIdleTopics(Side side, Broker broker) throws IOException {
        Map<String, Map<Integer, Long>> table = new HashMap<>();
        for (int number = 0; number < TOPICS; number++) {
            String topic = "idle-" + side.name() + "-" + number;
            broker.admin().createTopic(topic, Traffic.QUEUES);
            Map<Integer, Long> offsets = new HashMap<>();
            for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
                broker.admin().send(topic, queueId, Map.of(), new byte[1]);
                offsets.put(queueId, 1L);
            }
            for (int group = 0; group < GROUPS; group++) {
                table.put(topic + "@group-" + group, offsets);
            }
        }
        return table;
    }
}
