package io.tidemark.core.report;

import io.tidemark.core.protocol.lag.ResetState;
import io.tidemark.core.report.GroupAdvice.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Words what has become of one group's resets, for the commands that make a reset and for the group's description. */
public final class ResetAdvice {
    /** A pause and a blocked listener look the same to the broker, however long they last. */
    private static final String WHILE_WAITING =
            " A consumer may only be pausing: without server-side resets, as on RocketMQ 4, a Java push consumer pauses"
                    + " 10 s for each broker and topic. Only a consumer whose listener is blocked needs a restart."
                    + " Do not reset again, which could repeat or drop more messages.";

    private ResetAdvice() {}

    /**
     * One queue's reset.
     *
     * @param name the queue, as people read it
     * @param offset negative if it is unknown
     * @param consumers the number of the group's consumers on that broker; null if it is unknown
     * @param client the id of the consumer that is awaited or has lost the reset; null, like its address, if it is unknown
     */
    public record Queue(
            ResetState state,
            String name,
            long offset,
            @Nullable Long consumers,
            @Nullable String client,
            @Nullable String clientAddress) {

        private boolean isStopped() {
            return consumers != null && consumers == 0;
        }

        private String consumer() {
            return ((client == null ? "" : client) + (clientAddress == null ? "" : " at " + clientAddress)).strip();
        }
    }

    /** Returns the name of a queue, whose broker is "" if it is the default broker. */
    public static String name(String broker, String topic, int queueId) {
        return topic + " queue " + queueId + (broker.isEmpty() ? "" : " on " + broker);
    }

    /** Returns the sentence for a followed reset, unless any queue's reset waits or was lost. */
    public static Optional<String> followed(List<Queue> queues) {
        return queues.isEmpty() || queues.stream().anyMatch(queue -> queue.state() != ResetState.FOLLOWED)
                ? Optional.empty()
                : Optional.of("The reset was followed in " + named(queues) + ".");
    }

    /** Returns the steps for the resets that were lost or wait. A followed reset needs none. */
    public static List<Step> steps(String group, List<Queue> queues) {
        List<Step> steps = new ArrayList<>();
        List<Queue> lost = select(queues, queue -> queue.state() == ResetState.LOST);
        if (!lost.isEmpty()) {
            steps.add(GroupAdvice.step(
                    "A reset was lost in " + named(lost) + ": "
                            + consumers(lost).orElse("a consumer")
                            + " ignored it, and continued from the old offset. Stop the group's consumers, and reset only"
                            + " those queues again. An application that chooses its own offsets, with seek or assign, must be"
                            + " moved in the application. For the offsets:",
                    "tidemark",
                    "offsets",
                    "history",
                    "--group",
                    group));
        }
        List<Queue> waiting = select(queues, queue -> queue.state() == ResetState.WAITING && !queue.isStopped());
        if (!waiting.isEmpty()) {
            steps.add(GroupAdvice.step(waitingForConsumers(waiting)));
        }
        List<Queue> stopped = select(queues, queue -> queue.state() == ResetState.WAITING && queue.isStopped());
        if (!stopped.isEmpty()) {
            steps.add(GroupAdvice.step("A reset is waiting in " + named(stopped)
                    + ": no consumer is running, as of the broker's last report. The next consumer starts from "
                    + target(stopped) + "."));
        }
        return steps;
    }

    private static String waitingForConsumers(List<Queue> queues) {
        Optional<String> consumers = consumers(queues);
        boolean runs = consumers.isPresent() || queues.stream().anyMatch(queue -> queue.consumers() != null);
        return "A reset is waiting in " + named(queues) + ": "
                + consumers
                        .map(names -> names + (names(queues).size() == 1 ? " has not" : " have not"))
                        .orElse("no consumer has")
                + " continued from " + target(queues) + "." + (runs ? WHILE_WAITING : "");
    }

    private static List<Queue> select(List<Queue> queues, Predicate<Queue> chosen) {
        return queues.stream().filter(chosen).toList();
    }

    private static String named(List<Queue> queues) {
        return Words.some(List.of(queues.get(0).name()), queues.size());
    }

    private static String target(List<Queue> queues) {
        long offset = queues.get(0).offset();
        return offset >= 0 && queues.stream().allMatch(queue -> queue.offset() == offset)
                ? "offset " + offset
                : "the new offsets";
    }

    private static List<String> names(List<Queue> queues) {
        return queues.stream()
                .map(Queue::consumer)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    private static Optional<String> consumers(List<Queue> queues) {
        List<String> names = names(queues);
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of((names.size() == 1 ? "the consumer " : "the consumers ") + Words.some(names));
    }
}
