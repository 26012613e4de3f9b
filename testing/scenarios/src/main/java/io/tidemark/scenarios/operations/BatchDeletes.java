package io.tidemark.scenarios.operations;

import static io.tidemark.scenarios.run.IdleGroup.allAt;
import static io.tidemark.scenarios.run.Report.requireEqual;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryEvent.Kind;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.lag.OperatorTools;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** The requests with which RocketMQ 5.5.1 deletes lists of groups and topics. */
public record BatchDeletes() implements Scenario {

    private static final int OFFSET = 2;

    /** At RocketMQ's default of 10 deletes per second, the plug-in publishes the first ones before the request ends. */
    private static final int LONG_BATCH = 30;

    @Override
    public String name() {
        return "batch-deletes";
    }

    @Override
    public String description() {
        return "RocketMQ " + Distribution.V5_5_1.version() + " deletes lists of groups and topics: author and undo";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Broker broker = stage.side(BrokerKind.PLUGIN).broker("broker", Distribution.V5_5_1, JavaRuntime.current());
        broker.set("timerWheelEnable", true);
        broker.start();
        Report report = stage.report();
        for (int count : List.of(2, LONG_BATCH)) {
            report.check(
                    "the deletion of " + count + " groups is one operation, and is undone",
                    () -> deleteGroups(stage, broker, count));
        }
        report.check("an invalid list changes nothing", () -> sendInvalidLists(stage, broker));
        report.check(
                "the deletion of topics is one operation, and is in the lineage", () -> deleteTopics(stage, broker));
    }

    private static void deleteGroups(Stage stage, Broker broker, int count) throws Exception {
        String topic = topic(broker, "orders-" + count);
        List<IdleGroup> groups = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            groups.add(stored(stage, broker, topic, "group-" + i + "-of-" + count));
        }
        IdleGroup other = stored(stage, broker, topic, "other-than-" + count);

        stage.remoting()
                .callWithJson(
                        broker.address(),
                        RequestCode.DELETE_SUBSCRIPTION_GROUP_LIST,
                        Map.of(
                                "groupNameList",
                                groups.stream().map(IdleGroup::name).toList(),
                                "cleanOffset",
                                true));

        long revision = awaitOneOperation(stage, groups, Kind.DELETE);
        other.awaitInTidemark(allAt(OFFSET));
        new OperatorTools(stage).tidemark("undo", String.valueOf(revision), "--execute");
        groups.forEach(group -> group.awaitInBroker(allAt(OFFSET)));
    }

    private static void sendInvalidLists(Stage stage, Broker broker) throws Exception {
        IdleGroup group = stored(stage, broker, topic(broker, "kept"), "kept");
        for (int code : List.of(RequestCode.DELETE_TOPIC_IN_BROKER_LIST, RequestCode.DELETE_SUBSCRIPTION_GROUP_LIST)) {
            for (String body : List.of(
                    "",
                    "{",
                    "{\"topicList\":[\"kept\",null],\"groupNameList\":[\"kept\",null],\"cleanOffset\":true}")) {
                int response = stage.remoting()
                        .send(broker.address(), code, Map.of(), body.getBytes(UTF_8))
                        .getCode();
                requireEqual("request " + code + " succeeds with " + body, response == ResponseCode.SUCCESS, false);
            }
        }
        requireEqual("offsets", broker.admin().offsets(group.topic(), group.name()), allAt(OFFSET));
        requireEqual("state", broker.admin().runtimeInfo().getOrDefault("tidemarkState", ""), "ATTACHED");
        requireEqual("the lineage has a deleted topic", hasDeletedTopic(stage, broker), false);
    }

    private static void deleteTopics(Stage stage, Broker broker) throws Exception {
        List<IdleGroup> groups = List.of(
                stored(stage, broker, topic(broker, "first"), "of-first"),
                stored(stage, broker, topic(broker, "second"), "of-second"));

        stage.remoting()
                .callWithJson(
                        broker.address(),
                        RequestCode.DELETE_TOPIC_IN_BROKER_LIST,
                        Map.of("topicList", List.of("first", "second")));

        awaitOneOperation(stage, groups, Kind.REWIND);
        // It keeps a successor from applying the old topics' offsets to new topics of the same names.
        Tidemark.awaitValue("the lineage has a deleted topic", () -> hasDeletedTopic(stage, broker), true);
    }

    /** Waits until the groups' offsets are gone and one operation of this host has deleted them. Returns a revision of it. */
    private static long awaitOneOperation(Stage stage, List<IdleGroup> groups, Kind kind) throws TidemarkException {
        List<HistoryEvent> events = new ArrayList<>();
        for (IdleGroup group : groups) {
            group.awaitInTidemark(Map.of());
            Tidemark.awaitValue(
                    "the number of events of " + group.name(),
                    () -> events(stage, group, kind).size(),
                    1);
            events.addAll(events(stage, group, kind));
        }
        requireEqual(
                "number of operations",
                events.stream().map(HistoryEvent::operation).distinct().count(),
                1L);
        return events.get(0).revision();
    }

    private static List<HistoryEvent> events(Stage stage, IdleGroup group, Kind kind) throws TidemarkException {
        return stage.tidemark().client().history().events(HistoryQuery.ofGroup(group.name())).items().stream()
                .filter(event -> event.kind() == kind && event.address().equals(Installation.HOST))
                .toList();
    }

    private static boolean hasDeletedTopic(Stage stage, Broker broker) throws IOException {
        return stage.tidemark().claim(broker).getOrDefault("lineage", "").contains(" deleted=");
    }

    private static String topic(Broker broker, String name) throws IOException {
        broker.admin().createTopic(name, Traffic.QUEUES);
        for (int i = 0; i < OFFSET * Traffic.QUEUES; i++) {
            broker.admin().send(name, i % Traffic.QUEUES, Map.of(), new byte[1]);
        }
        broker.awaitDispatched();
        return name;
    }

    private static IdleGroup stored(Stage stage, Broker broker, String topic, String name) throws IOException {
        IdleGroup group = new IdleGroup(broker, stage.tidemark(), topic, name).createAt(OFFSET);
        group.awaitInTidemark(allAt(OFFSET));
        return group;
    }
}
