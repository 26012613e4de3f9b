package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Groups whose committed offsets alone give a wrong status. The second broker creates no groups, and has a tiered store if its
 * release does.
 *
 * @param javaMajor the version of the brokers' Java
 */
record ReadingScenario(String name, Distribution release, int javaMajor) implements Scenario {
    private static final String TIERED = "archive";
    private static final int DELETE_EXPIRED_COMMITLOG = 329;

    @Override
    public String description() {
        return "RocketMQ " + release.version()
                + ": stream jobs, different tags, paused and missing groups, and ignored resets";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Broker first = launch(stage, "broker-a", Map.of());
        boolean isTiered = release != Distribution.V4_9;
        Map<String, Object> settings = new HashMap<>(isTiered ? tieredStore(stage) : Map.of());
        settings.put("autoCreateSubscriptionGroup", false);
        Broker second = launch(stage, "broker-b", settings);
        first.awaitStarted();
        second.awaitStarted();
        first.awaitAttachedIfConfigured();
        second.awaitAttachedIfConfigured();

        GroupStage groups = new GroupStage(stage, first);
        if (isTiered) {
            fillFirstFile(second);
        }
        ReadingGroups reading = new ReadingGroups(groups, second, release != Distribution.V4_9);
        new MovedGroups(groups).check();
        reading.check();
        if (isTiered) {
            stage.report().check("messages that only the tiered store has are lag", () -> checkTiered(groups, second));
        }
    }

    private Broker launch(Stage stage, String brokerName, Map<String, Object> settings) throws IOException {
        JavaRuntime java =
                javaMajor == Runtime.version().feature() ? JavaRuntime.current() : JavaRuntime.find(javaMajor);
        Installation installation = new Installation(stage.directory().resolve(brokerName), release, java);
        Broker broker = stage.own(new Broker(installation, brokerName, stage.nameServer(), stage.remoting()));
        broker.installPlugin();
        broker.set("tidemarkServers", stage.tidemark().servers());
        settings.forEach(broker::set);
        broker.launch();
        return broker;
    }

    private static Map<String, Object> tieredStore(Stage stage) {
        return Map.of(
                "messageStorePlugIn",
                "org.apache.rocketmq.tieredstore.TieredMessageStore",
                "tieredBackendServiceProvider",
                "org.apache.rocketmq.tieredstore.provider.PosixFileSegment",
                "tieredStoreFilePath",
                stage.directory().resolve("tiered"),
                "tieredStoreGroupCommit",
                false,
                "tieredStoreIndexFileMaxHashSlotNum",
                1_000,
                "tieredStoreIndexFileMaxIndexNum",
                4_000,
                "mappedFileSizeCommitLog",
                1 << 20,
                "fileReservedTime",
                0,
                "deleteWhen",
                "99");
    }

    /** Sends 50 messages, of which the group has read 5, and then enough to another topic to end the log's first file. */
    private static void fillFirstFile(Broker broker) throws IOException {
        broker.admin().createTopic(TIERED, 1);
        broker.admin().createTopic("filler", 1);
        broker.admin().createGroup(TIERED);
        GroupStage.send(broker, TIERED, 0, "", 50);
        broker.admin().commit(TIERED, TIERED, 0, 5);
        for (int i = 0; i < 4; i++) {
            broker.admin().send("filler", 0, Map.of(), new byte[300_000]);
        }
    }

    private static void checkTiered(GroupStage groups, Broker broker) throws Exception {
        groups.stage().remoting().call(broker.address(), DELETE_EXPIRED_COMMITLOG, Map.of());
        Tidemark.awaitValue(
                "the log's start", () -> broker.admin().runtimeInfo().get("commitLogMinOffset"), "1048576");
        GroupStage.send(broker, TIERED, 0, "", 7);

        groups.statuses()
                .await(
                        "lag 52",
                        TIERED,
                        group -> Objects.equals(group.lag(), 52L) && Objects.equals(group.expired(), 0L));
        requireEqual(
                "the offset that a consumer gets",
                broker.admin().pull(TIERED, TIERED, 0, 5, 1, false).get(0).getQueueOffset(),
                5L);
    }
}
