package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.safety.Trial.holdsWithin;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.scenarios.lag.OperatorTools;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** The commands that an operator types for a group, and checks of their output. The checks do nothing on the stock side. */
record Operator(Subscription subscription) {
    static final String RISK = "--risk-skips-or-repeats";

    /** The output depends on the broker's next report about the group. */
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(20);

    /** Runs {@code offsets reset} for the topic, and returns all that it prints. */
    String reset(String... options) throws IOException, InterruptedException {
        return tools().screen(resetCommand(options));
    }

    /**
     * Sends the request of {@code mqadmin resetOffsetByTime} for a running group, on either side. Waits until Tidemark has the target.
     *
     * @param millis a time that selects the target, or -1 for the end
     */
    void resetAtBroker(long target, long millis) throws IOException {
        Map<String, ?> fields = Map.of(
                "topic",
                subscription.topic,
                "group",
                subscription.group,
                "timestamp",
                millis,
                "isForce",
                true,
                "offset",
                -1);
        subscription
                .stage
                .remoting()
                .call(subscription.broker.address(), RequestCode.INVOKE_BROKER_TO_RESET_OFFSET, fields);
        subscription.awaitInTidemark(target);
    }

    /** Returns the targets of a reset's plan, by queue id. */
    Map<Integer, Long> targets(String... options) throws IOException, InterruptedException {
        Map<Integer, Long> targets = new TreeMap<>();
        for (JsonNode line : tools().tidemarkJson(resetCommand(options)).findParents("to")) {
            targets.put(line.required("queueId").asInt(), line.required("to").asLong());
        }
        return targets;
    }

    /** Checks that the plan of a reset passes only with the option that accepts the risk. */
    void checkNeedsRisk(String target) throws InterruptedException {
        if (subscription.side.hasPlugin()) {
            String plan = "tidemark " + String.join(" ", resetCommand(target));
            subscription.stage.report().check("the reset needs " + RISK, () -> {
                tools().shell(plan, 1);
                tools().shell(plan + " " + RISK, 0);
            });
        }
    }

    /** Checks that {@code groups describe} says these words. */
    void checkDescription(String words) throws InterruptedException {
        check(
                "groups describe says \"" + words + "\"",
                () -> tools().screen("groups", "describe", subscription.group),
                line -> line.contains(words));
    }

    private void check(String claim, Callable<String> command, Predicate<String> isWanted) throws InterruptedException {
        if (subscription.side.hasPlugin()) {
            subscription.stage.report().check(claim, () -> {
                if (!holdsWithin(
                        REPORT_TIMEOUT,
                        Duration.ofSeconds(2),
                        () -> command.call().lines().anyMatch(isWanted))) {
                    throw new IllegalStateException("it prints\n" + command.call());
                }
            });
        }
    }

    private String[] resetCommand(String... options) {
        return Stream.concat(
                        Stream.of("offsets", "reset", "--group", subscription.group, "--topic", subscription.topic),
                        Stream.of(options))
                .toArray(String[]::new);
    }

    private OperatorTools tools() {
        return new OperatorTools(subscription.stage);
    }
}
