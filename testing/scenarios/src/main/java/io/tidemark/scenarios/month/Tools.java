package io.tidemark.scenarios.month;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.client.RefusedException;
import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.lag.OperatorTools;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** Runs an operator's commands and Java calls, and reads only their exit codes, JSON and exceptions. Thread-safe. */
record Tools(Stage stage) {

    /**
     * What a change has done.
     *
     * @param from the offsets before the change, as far as it has printed them
     * @param screen what a person would have read, for the report of a failure
     */
    record Result(boolean isMade, long revision, Map<Queue, Integer> from, String screen) {}

    /** A change through the Java client, which returns its revision. */
    interface Call {
        long run() throws TidemarkException;
    }

    /** Runs a command's plan, and then the command, which must have the same exit code. */
    Result change(String command) throws IOException, InterruptedException {
        OperatorTools.Output plan = run(command + " --output json");
        OperatorTools.Output made = run(command + " --output json --execute");
        if (plan.exitCode() != made.exitCode() || (made.exitCode() > 1 && made.exitCode() != 5)) {
            throw new IllegalStateException("the plan has exit code %d, and the change %d: %s%s"
                    .formatted(plan.exitCode(), made.exitCode(), plan.err(), made.err()));
        }
        long revision = 0;
        Map<Queue, Integer> from = new TreeMap<>();
        for (JsonNode row : new JsonMapper().readTree(made.out())) {
            revision = Math.max(revision, row.path("revision").asLong());
            Queue queue = new Queue(
                    row.path("broker").asText(),
                    row.path("topic").asText(),
                    row.path("queueId").asInt());
            from.put(queue, row.path("from").asInt());
        }
        return new Result(made.exitCode() == 0, revision, from, made.err());
    }

    Result call(Call call) throws TidemarkException {
        try {
            return new Result(true, call.run(), Map.of(), "");
        } catch (RefusedException | IllegalStateException e) {
            return new Result(false, 0, Map.of(), e.toString());
        }
    }

    /** Runs a command that must succeed. */
    void require(String command) throws IOException, InterruptedException {
        new OperatorTools(stage).shell("tidemark " + command, 0);
    }

    private OperatorTools.Output run(String command) throws IOException, InterruptedException {
        return new OperatorTools(stage).shell("tidemark " + command);
    }
}
