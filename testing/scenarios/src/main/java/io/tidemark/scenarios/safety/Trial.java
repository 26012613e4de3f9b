package io.tidemark.scenarios.safety;

import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Tidemark;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * One side of a safety scenario: its brokers, its group, and the steps that most scripts share. Steps that concern only
 * Tidemark do nothing on the stock side. Owned by one thread.
 */
public final class Trial {

    /** The number of messages per queue with which most scripts begin. */
    public static final int MESSAGES = 100;

    /** An offset that the group has early in a script. */
    public static final long EARLY = 20;

    /** An offset that the group has later. It leaves a backlog, which a wrong offset would skip. */
    public static final long LATE = 80;

    /** The slowest notice, {@code stalled-slave}, comes after 12 s. */
    private static final Duration NOTICE_TIMEOUT = Duration.ofSeconds(45);

    /** An attached broker writes to Tidemark every second. */
    private static final Duration TWO_WRITES = Duration.ofSeconds(3);

    private final Side side;
    private final RawGroup group;

    public Trial(Side side) {
        this.side = side;
        this.group = new RawGroup(side);
    }

    public Side side() {
        return side;
    }

    public RawGroup group() {
        return group;
    }

    public Tidemark tidemark() {
        return side.stage().tidemark();
    }

    public Report report() {
        return side.stage().report();
    }

    /** Installs a broker of RocketMQ 5.5.0 without starting it. */
    public Broker install(String instance) throws IOException {
        return side.broker(instance, Distribution.V5_5, JavaRuntime.current());
    }

    /** Installs a broker, and {@linkplain #begin(Broker, int, long) begins} with {@link #MESSAGES}. */
    public Broker begin(long consumed) throws IOException {
        return begin(install("broker"), MESSAGES, consumed);
    }

    /** Starts a new broker, sends messages, and consumes some of them. */
    public Broker begin(Broker broker, int messages, long consumed) throws IOException {
        broker.start();
        fill(broker, messages, consumed);
        return broker;
    }

    /** Creates topic and group on a running master, sends messages, and consumes some of them. */
    void fill(Broker broker, int messages, long consumed) throws IOException {
        side.createTopicAndGroup(broker);
        group.send(broker, messages);
        advance(broker, consumed);
    }

    /** Consumes up to an offset, and waits until Tidemark has that offset. */
    public void advance(Broker broker, long offset) throws IOException {
        group.consumeUpTo(broker, offset);
        awaitInTidemark(broker, offset);
    }

    public void awaitInTidemark(Broker broker, long offset) {
        if (side.hasPlugin()) {
            tidemark().awaitOffsets(broker, side.topic(), side.group(), IdleGroup.allAt(offset));
        }
    }

    /** Sends messages with a delay level, and waits until a consumer can read them. */
    public void deliver(Broker broker, int level, int messages) throws IOException {
        group.sendDelayed(broker, level, messages);
        awaitDelivered(broker, level);
    }

    public static void awaitDelivered(Broker broker, int level) {
        broker.process()
                .await(
                        broker + " has delivered level " + level,
                        () -> broker.admin().hasDelivered(level));
        broker.awaitDispatched();
    }

    /** Extends the log by one message, of a topic that the group does not read. */
    public void sendUnrelated(Broker broker) throws IOException {
        sendUnrelated(broker, Map.of());
    }

    public void sendUnrelated(Broker broker, Map<String, String> properties) throws IOException {
        // Each broker has a topic with its own name.
        broker.admin().send(broker.name(), 0, properties, new byte[1]);
    }

    /**
     * Sends an unrelated message, and waits until Tidemark's checkpoint covers it. The checkpoint moves only with an
     * offset, so another group makes its first commit.
     */
    public void checkpointUnrelated(Broker broker) throws IOException {
        sendUnrelated(broker);
        broker.awaitDispatched();
        broker.admin().sendPull(broker.name(), "unrelated", 0, 0, 1, true);
        if (side.hasPlugin()) {
            tidemark().awaitOffsets(broker, broker.name(), "unrelated", Map.of(0, 0L));
        }
    }

    /** Kills a broker, and returns one with another address and the same store, not yet started. */
    public Broker move(Broker broker) throws IOException {
        broker.kill();
        Broker moved = install("moved");
        Directories.replace(moved.store(), broker.store());
        return moved;
    }

    /** Returns whether Tidemark has this offset for each queue. */
    public boolean isInTidemark(Broker broker, long offset) throws TidemarkException {
        return tidemark().offsets(broker, side.topic(), side.group()).equals(IdleGroup.allAt(offset));
    }

    /** Returns the broker's offset file, for this side's group. */
    public OffsetFile offsetFile(Broker broker) {
        return new OffsetFile(broker, side.topic() + "@" + side.group());
    }

    /** Gives the plug-in the time to send its present state to Tidemark. It may rightly send nothing. */
    public void letPublish(Broker broker) throws Exception {
        if (side.hasPlugin()) {
            long before = sequence(broker);
            holdsWithin(TWO_WRITES, () -> sequence(broker) >= before + 2);
        }
    }

    /** Consumes the rest of the log. The plug-in must then be attached, and Tidemark must have the broker's offsets. */
    public Received finish(Broker broker) throws IOException, InterruptedException {
        Received received = group.drain(broker);
        Map<Integer, Long> offsets = broker.admin().offsets(side.topic(), side.group());
        check("the broker is attached, and Tidemark has its offsets " + offsets.values(), () -> {
            broker.awaitPluginState("ATTACHED");
            tidemark().awaitOffsets(broker, side.topic(), side.group(), offsets);
        });
        return received;
    }

    /** Runs steps on the plug-in's side only. */
    public void withPlugin(Report.Check steps) throws Exception {
        if (side.hasPlugin()) {
            steps.run();
        }
    }

    /** Runs a check on the plug-in's side only. The script continues if the check fails. */
    public void check(String claim, Report.Check check) throws InterruptedException {
        if (side.hasPlugin()) {
            report().check(claim, check);
        }
    }

    /** Declares kinds of notice that the script's events justify, without requiring them. */
    public void allow(String... kinds) {
        side.stage().allow(kinds);
    }

    /** Checks that the plug-in gives notice of one of these kinds, in the broker's log and in Tidemark. */
    public void checkNotice(Broker broker, String... kinds) throws InterruptedException {
        allow(kinds);
        check("broker.log and the list of brokers have the notice " + String.join(" or ", kinds), () -> {
            holdsWithin(
                    NOTICE_TIMEOUT,
                    () -> hasWarned(broker, kinds)
                            && List.of(kinds).contains(tidemark().noticeKind(broker)));
            Report.requireEqual("broker.log has the warning", hasWarned(broker, kinds), true);
            String listed = tidemark().noticeKind(broker);
            Report.requireEqual(
                    "noticeKind=" + listed + " is among them", List.of(kinds).contains(listed), true);
        });
    }

    /** Returns the broker's {@code tidemarkState}, or an empty string without the plug-in. */
    public static String state(Broker broker) throws IOException {
        return broker.admin().runtimeInfo().getOrDefault("tidemarkState", "");
    }

    /** Polls a condition that need not come true, and returns whether it did. */
    public static boolean holdsWithin(Duration timeout, Callable<Boolean> condition) throws Exception {
        return holdsWithin(timeout, Duration.ofMillis(50), condition);
    }

    public static boolean holdsWithin(Duration timeout, Duration pause, Callable<Boolean> condition) throws Exception {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() - deadlineNanos >= 0) {
                return false;
            }
            Thread.sleep(pause.toMillis());
        }
        return true;
    }

    private long sequence(Broker broker) throws IOException {
        return Long.parseLong(tidemark().claim(broker).getOrDefault("sequence", "0"));
    }

    private static boolean hasWarned(Broker broker, String... kinds) {
        return broker.log().stream()
                .filter(line -> line.contains(" WARN ") && line.contains(" - tidemark:"))
                .anyMatch(line -> Stream.of(kinds).anyMatch(kind -> line.contains("notice=" + kind)));
    }
}
