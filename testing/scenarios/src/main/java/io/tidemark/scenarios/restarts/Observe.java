package io.tidemark.scenarios.restarts;

import io.tidemark.scenarios.lag.OperatorTools;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A broker crashes in observe mode, then in full mode, and then once more to return to observe mode. */
public record Observe() implements Scenario {

    private static final String MODE = "tidemarkMode";
    private static final Pattern SAVED = Pattern.compile("would have saved (\\d+) repeated messages for");

    /** What each of the three crashes added to a side's tally. */
    private record Crashes(Tally observing, Tally full, Tally back) {}

    @Override
    public String name() {
        return "observe";
    }

    @Override
    public String description() {
        return "a broker is killed in observe mode, in full mode, and on its way back to observe mode";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Sides<Crashes> crashes = stage.sideBySide(Observe::run);
        Report report = stage.report();
        Sides<Tally> observing = crashes.map(Crashes::observing);
        report.compare("observe mode", observing);
        checkNear(
                report,
                "duplicates in observe mode against stock's",
                observing.plugin().duplicates(),
                observing.stock().duplicates());
        report.compare("full mode after observe mode", crashes.map(Crashes::full), Restart.FACTOR);
        report.compare("observe mode after full mode", crashes.map(Crashes::back));
    }

    private static Crashes run(Side side) throws Exception {
        side.setForPlugin(MODE, "observe");
        Broker broker = side.broker("broker", Distribution.V5_5, JavaRuntime.current());
        broker.start();
        Traffic traffic = side.traffic(broker);
        traffic.consumer().start();
        Tally first = crash(side, traffic, broker);
        if (side.hasPlugin()) {
            checkEstimate(side.stage(), broker, first.duplicates());
            checkResetIsRejected(side, broker);
            checkCommitDoesNotWait(side, broker);
            broker.stop();
            broker.set(MODE, "full");
            broker.start();
        }
        side.meet();
        Tally second = crash(side, traffic, broker);
        if (side.hasPlugin()) {
            broker.set(MODE, "observe");
        }
        Tally third = crash(side, traffic, broker);
        traffic.killWith(broker);
        return new Crashes(first, second.since(first), third.since(second));
    }

    /** Kills a broker in the middle of its own flush cycle, which decides the duplicates in observe mode too. */
    private static Tally crash(Side side, Traffic traffic, Broker broker) throws Exception {
        traffic.producer().start();
        traffic.awaitFlow();
        broker.awaitOffsetFlush();
        Thread.sleep(Broker.FLUSH_INTERVAL.dividedBy(2).toMillis());
        traffic.killWith(broker);
        broker.start();
        traffic.consumer().start();
        traffic.awaitFlow();
        return side.finish(traffic, broker);
    }

    private static void checkEstimate(Stage stage, Broker broker, int duplicates) throws InterruptedException {
        Report report = stage.report();
        Tidemark.awaitValue(
                "the count",
                () -> SAVED.matcher(String.join("\n", broker.log())).find(),
                true);
        Optional<MatchResult> line =
                SAVED.matcher(String.join("\n", broker.log())).results().findFirst();
        int saved = line.map(found -> Integer.parseInt(found.group(1))).orElse(0);
        report.require("broker.log reports that the full mode would have saved messages", saved > 0);
        checkNear(report, "the estimate against the duplicates", saved, duplicates);
        report.check("brokers history has the same estimate", () -> {
            String history = new OperatorTools(stage).tidemark("brokers", "history", broker.name(), "--output=wide");
            requireContains(history, line.orElseThrow().group());
        });
    }

    private static void checkResetIsRejected(Side side, Broker broker) throws InterruptedException {
        side.stage().report().check("offsets reset is rejected, and names the mode", () -> {
            String command = "offsets reset --broker %s --group %s --topic %s --to-offset 0 --execute"
                    .formatted(broker.name(), side.group(), side.topic());
            String failure = "no failure";
            try {
                new OperatorTools(side.stage()).tidemark(command.split(" ", -1));
            } catch (IOException e) {
                failure = e.toString();
            }
            requireContains(failure, MODE + "=observe");
        });
    }

    private static void checkCommitDoesNotWait(Side side, Broker broker) throws Exception {
        Stage stage = side.stage();
        IdleGroup probe = new IdleGroup(broker, stage.tidemark(), side.topic(), "probe").createAt(1);
        stage.tidemark().cluster().pauseAll();
        stage.report().check("synchronous commits succeed while Tidemark is paused", () -> {
            Instant start = Instant.now();
            probe.commitAll(2);
            stage.report().delay("four commits", Duration.between(start, Instant.now()), Duration.ofMillis(500));
        });
        stage.tidemark().cluster().resumeAll();
        stage.report().check("Tidemark gets them afterwards", () -> probe.awaitInTidemark(IdleGroup.allAt(2)));
    }

    private static void checkNear(Report report, String what, int actual, int expected) {
        int error = Math.abs(actual - expected);
        report.count("%s: %d and %d, off by %d".formatted(what, actual, expected, error), error, expected / 4);
    }

    private static void requireContains(String text, String part) {
        if (!text.contains(part)) {
            throw new IllegalStateException("expected '" + part + "' in: " + text);
        }
    }
}
