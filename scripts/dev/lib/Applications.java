import io.tidemark.client.ClaimedGroup;
import io.tidemark.client.ConditionalOffset;
import io.tidemark.client.Credentials;
import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.time.Duration;
import java.util.List;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** The applications of {@code scripts/dev/freeze-data}. They use a release's Java client, and RocketMQ's. */
final class Applications {
    private static final int MESSAGES_PER_ROUND = 6;
    private static final List<String> GROUPS = List.of("ledger", "mailer");

    /** After the command's name, the words are the round, 1 or 2, and the addresses of the node, the name server and the master. */
    public static void run(String[] words) throws Exception {
        int round = Integer.parseInt(words[1]);
        useTidemark(round, words[2]);
        System.setProperty("rocketmq.namesrv.addr", words[3]);
        useBroker(round, words[4]);
    }

    static TidemarkClient connect(String node) {
        return TidemarkClient.builder()
                .servers(node)
                .deadline(Duration.ofMinutes(1))
                .credentials(new Credentials("ops", System.getenv("SECRET")))
                .build();
    }

    private static void useTidemark(int round, String node) throws Exception {
        try (TidemarkClient client = connect(node)) {
            PositionKey key = PositionKey.of("", "jobs", "workers", round);
            client.commitIf(List.of(ConditionalOffset.ifAbsent(new Position(key, 10))));
            client.commitIf(List.of(ConditionalOffset.ifOffsetIs(new Position(key, 20), 10)));
            client.claim("workers", "released/" + round, "worker-0").release();
            ClaimedGroup claim = client.claim("workers", "jobs/" + round, "worker-" + round);
            claim.commit(new Position(key, 30 + round));
        }
    }

    private static void useBroker(int round, String master) throws Exception {
        DefaultMQAdminExt admin = new DefaultMQAdminExt(30_000);
        admin.start();
        admin.createAndUpdateTopicConfig(master, new TopicConfig("payments", 2, 2));
        for (String group : GROUPS) {
            SubscriptionGroupConfig config = new SubscriptionGroupConfig();
            config.setGroupName(group);
            admin.createAndUpdateSubscriptionGroupConfig(master, config);
        }
        while (admin.fetchAllTopicList().getTopicList().stream().noneMatch("payments"::equals)) {
            Thread.sleep(100);
        }
        DefaultMQProducer producer = new DefaultMQProducer("shop");
        producer.setSendMsgTimeout(30_000);
        producer.start();
        for (int queueId = 0; queueId < 2; queueId++) {
            MessageQueue queue = new MessageQueue("payments", "broker-a", queueId);
            for (int sent = 0; sent < MESSAGES_PER_ROUND; sent++) {
                producer.send(new Message("payments", new byte[] {1}), queue);
            }
            for (String group : GROUPS) {
                admin.updateConsumeOffset(master, group, queue, (long) round * MESSAGES_PER_ROUND - queueId - 1);
            }
        }
        producer.shutdown();
        admin.shutdown();
    }
}
