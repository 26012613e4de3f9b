package io.tidemark.scenarios.operations;

import static io.tidemark.scenarios.run.Report.requireEqual;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.core.offset.RowKey;
import io.tidemark.scenarios.lag.OperatorTools;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.Platform;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Mqadmin;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Resets of a static topic whose only queue has moved from broker a to broker b. The stock side resets with {@code mqadmin},
 * and the plug-in's side with {@code tidemark}. Each message's body is its number. Each side has its own instance.
 */
public final class StaticTopic {

    private static final Platform PLATFORM = Platform.V5_5_1;
    private static final int ON_A = 20;
    private static final int ON_B = 35;
    private static final int AFTER_RESETS = 5;

    /** The logical offset of the first message on b. {@code mqadmin} leaves a gap up to the next multiple of this. */
    private static final long LOGICAL_START = 10_000;

    private final Side side;
    private final Report report;
    private final Mqadmin mqadmin;
    private final Broker a;
    private final Broker b;

    /** The physical offset on b at which each group must resume. */
    private final Map<String, Integer> expected = new LinkedHashMap<>();

    private int sent;

    private StaticTopic(Side side) throws IOException {
        this.side = side;
        this.report = side.stage().report();
        this.mqadmin = new Mqadmin(side, PLATFORM);
        this.a = broker("a");
        this.b = broker("b");
    }

    public static Scenario scenario() {
        return new Scenario() {
            @Override
            public String name() {
                return "static-topic";
            }

            @Override
            public String description() {
                return "resets and lag of a static topic whose queue has moved to another broker, beside mqadmin";
            }

            @Override
            public void run(Stage stage) throws Exception {
                stage.start(1);
                stage.sideBySide(side -> {
                    new StaticTopic(side).run();
                    return side;
                });
            }
        };
    }

    private void run() throws Exception {
        a.start();
        b.start();
        // A broker that is not yet connected to the name server skips its first registration.
        side.stage().nameServer().awaitMaster(a.name(), a);
        side.stage().nameServer().awaitMaster(b.name(), b);
        // mqadmin asks every broker that the name server knows.
        side.meet();
        mqadmin.run("updateStaticTopic", "-t", side.topic(), "-qn", "1", "-b", a.name());
        send(a, ON_A);
        mqadmin.run("remappingStaticTopic", "-t", side.topic(), "-b", b.name());
        send(b, 10);
        Instant afterTen = Instant.ofEpochMilli(System.currentTimeMillis() + 1);
        Tidemark.awaitValue("the clock has advanced", () -> Instant.now().isAfter(afterTen), true);
        send(b, ON_B - 10);

        resetBoth("latest", ON_A, ON_B, "now", "--to-latest");
        resetBoth("time", ON_A, 10, String.valueOf(afterTen.toEpochMilli()), "--to-datetime", afterTen.toString());
        resetBoth("earliest", 0, 0, "1", "--to-earliest");
        if (side.hasPlugin()) {
            resetOnB("latest-on-b", ON_B, "--to-latest");
            resetOnB("time-on-b", 10, "--to-datetime", afterTen.toString());
            resetOnB("offset", 30, "--to-offset", "30");
            resetOnB("shift", 2, "--shift", "-3");
            report.check("a reset to a logical offset is rejected", this::resetToLogicalOffset);
        }

        send(b, AFTER_RESETS);
        for (Map.Entry<String, Integer> group : expected.entrySet()) {
            int first = ON_A + group.getValue();
            report.check(
                    "%s: %s reads the last %d messages".formatted(side.name(), group.getKey(), sent - first), () -> {
                        if (side.hasPlugin()) {
                            Tidemark.awaitValue(
                                    "the lag on b", () -> lagOnB(group.getKey()), List.of((long) sent - first));
                        }
                        requireEqual("messages", read(group.getKey()), numbersFrom(first));
                    });
        }
        if (side.hasPlugin()) {
            report.check("without its position on b, a group reads the messages on a again", this::returnToA);
        }
    }

    private void resetBoth(String name, long onA, int onB, String mqadminTime, String... target)
            throws InterruptedException {
        report.check("%s: a reset to %s sets %d on a and %d on b".formatted(side.name(), name, onA, onB), () -> {
            String group = group(name);
            expected.put(group, onB);
            if (side.hasPlugin()) {
                reset(side.topic(), group, List.of(target));
            } else {
                mqadmin.run("resetOffsetByTime", "-g", group, "-t", side.topic(), "-s", mqadminTime);
            }
            awaitOffset(a, side.topic(), group, onA);
            awaitOffset(b, side.topic(), group, onB);
        });
    }

    private void resetOnB(String name, int onB, String... target) throws InterruptedException {
        report.check("%s on b sets %d".formatted(String.join(" ", target), onB), () -> {
            String group = group(name);
            expected.put(group, onB);
            List<String> options = new ArrayList<>(List.of(target));
            options.addAll(List.of("--broker", b.name()));
            reset(side.topic(), group, options);
            awaitOffset(b, side.topic(), group, onB);
        });
    }

    private void resetToLogicalOffset() throws Exception {
        String group = group("logical-offset");
        expected.put(group, 5);
        new OperatorTools(side.stage())
                .shell(
                        "tidemark offsets reset -g %s -t %s -b %s --to-offset %d --execute"
                                .formatted(group, side.topic(), b.name(), LOGICAL_START + 30),
                        1);
    }

    private void returnToA() throws Exception {
        String group = group("back-to-a");
        new OperatorTools(side.stage())
                .tidemark(
                        "offsets",
                        "delete",
                        "--group",
                        group,
                        "--topic",
                        side.topic(),
                        "--broker",
                        b.name(),
                        "--execute");
        reset(side.topic(), group, List.of("--to-earliest", "--broker", a.name()));
        awaitOffset(a, side.topic(), group, 0);
        Tidemark.awaitValue("the offsets on b", () -> b.admin().offsets(side.topic(), group), Map.of());
        requireEqual("messages", read(group), numbersFrom(0));
    }

    /** Creates a group that has passed offset 10 on a, and is at offset 5 on b. */
    private String group(String name) throws IOException {
        String group = name + "-" + side.name();
        a.admin().createGroup(group);
        b.admin().createGroup(group);
        b.admin().commit(side.topic(), group, 0, 10);
        b.admin().commit(side.topic(), group, 0, LOGICAL_START + 5);
        awaitOffset(a, side.topic(), group, 10);
        awaitOffset(b, side.topic(), group, 5);
        return group;
    }

    private void reset(String topic, String group, List<String> options) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("offsets", "reset", "--group", group, "--topic", topic, "--execute"));
        command.addAll(options);
        new OperatorTools(side.stage()).tidemark(command.toArray(String[]::new));
    }

    private void awaitOffset(Broker broker, String topic, String group, long offset) {
        IdleGroup idle = new IdleGroup(broker, side.stage().tidemark(), topic, group);
        idle.awaitInBroker(Map.of(0, offset));
        if (side.hasPlugin()) {
            idle.awaitInTidemark(Map.of(0, offset));
        }
    }

    private List<Long> lagOnB(String group) throws Exception {
        return side.stage().tidemark().client().lag().group(group).stream()
                .flatMap(found -> found.positions().stream())
                .filter(position -> RowKey.broker(position.key().row()).equals(b.name()))
                .map(position -> position.lag().orElse(-1L))
                .toList();
    }

    /** Reads the logical queue from the group's offset to its end, with the requests of a consumer that starts. */
    private List<Integer> read(String group) throws IOException {
        List<Integer> numbers = new ArrayList<>();
        long offset = b.admin().queryOffset(side.topic(), group, 0).orElseThrow();
        for (int pulls = 0; pulls < sent; pulls++) {
            RemotingCommand response = b.admin().sendPull(side.topic(), group, 0, offset, 32, false);
            if (response.getCode() == ResponseCode.PULL_NOT_FOUND) {
                break;
            } else if (response.getCode() == ResponseCode.SUCCESS) {
                MessageDecoder.decodes(ByteBuffer.wrap(response.getBody()))
                        .forEach(message -> numbers.add(Integer.valueOf(new String(message.getBody(), UTF_8))));
            }
            offset = Long.parseLong(String.valueOf(response.getExtFields().get("nextBeginOffset")));
        }
        return numbers;
    }

    private List<Integer> numbersFrom(int first) {
        return IntStream.range(first, sent).boxed().toList();
    }

    private void send(Broker broker, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            broker.admin()
                    .send(side.topic(), 0, Map.of(), String.valueOf(sent++).getBytes(UTF_8));
        }
        broker.awaitDispatched();
    }

    /** {@link Side#broker} cannot be used, because it gives all brokers of a side the same name. */
    private Broker broker(String name) throws IOException {
        Stage stage = side.stage();
        Installation installation =
                new Installation(side.directory().resolve(name), PLATFORM.release(), PLATFORM.java());
        Broker broker =
                stage.own(new Broker(installation, side.name() + "-" + name, stage.nameServer(), stage.remoting()));
        if (side.hasPlugin()) {
            broker.installPlugin();
            broker.set("tidemarkServers", stage.tidemark().servers());
        }
        return broker;
    }
}
