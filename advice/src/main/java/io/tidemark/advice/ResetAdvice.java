package io.tidemark.advice;

import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.GroupLagBody.Step;
import io.tidemark.core.protocol.lag.ResetObservation;
import io.tidemark.core.protocol.lag.ResetState;
import io.tidemark.core.text.Words;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Words what has become of one group's resets, for the commands that make a reset and for the group's description. Each sentence says what
 * a broker has seen, which is pulls and commits, and never what an application has processed.
 */
public final class ResetAdvice {
    private static final String ONCE = " Do not reset again, which could repeat or drop more messages.";

    private ResetAdvice() {}

    /**
     * One queue's reset.
     *
     * @param name the queue, as people read it
     * @param offset the group's offset; negative if it is unknown
     * @param consumers the number of the group's consumers on that broker; null if it is unknown
     * @param isOverdue whether the queue has been stuck for longer than a healthy consumer needs to follow a reset
     */
    public record Queue(
            ResetState state,
            String name,
            long offset,
            @Nullable Long consumers,
            GroupLagBody.Reset reset,
            boolean isOverdue) {
        /** A plug-in of 0.8.0 reports only the state, and a reset can be newer than the broker's last report. */
        private ResetObservation seen() {
            ResetObservation reported = ResetObservation.ofToken(reset.observation());
            if (reported != null && reported.state() == state) {
                return reported;
            }
            return switch (state) {
                case WAITING -> ResetObservation.NO_CONSUMER;
                case FOLLOWED -> ResetObservation.CONTINUED;
                case LOST -> ResetObservation.IGNORED;
                case CHOSEN -> ResetObservation.SOUGHT;
                case UNVERIFIED -> ResetObservation.UNSEEN;
            };
        }

        private @Nullable Long target() {
            return reset.target() == null && state == ResetState.WAITING && offset >= 0
                    ? (Long) offset
                    : reset.target();
        }

        private String consumer() {
            return (Objects.toString(reset.client(), "")
                            + (reset.clientAddress() == null ? "" : " at " + reset.clientAddress()))
                    .strip();
        }
    }

    /** Returns the name of a queue, whose broker is "" if it is the default broker. */
    public static String name(String broker, String topic, int queueId) {
        return topic + " queue " + queueId + (broker.isEmpty() ? "" : " on " + broker);
    }

    /** Returns the sentences for a reset that was followed in all of these queues. */
    public static Optional<String> followed(List<Queue> queues) {
        if (queues.isEmpty() || queues.stream().anyMatch(queue -> queue.state() != ResetState.FOLLOWED)) {
            return Optional.empty();
        }
        boolean wasAway = queues.stream().anyMatch(queue -> queue.seen() == ResetObservation.CONTINUED_AFTER_LOAD);
        boolean hasCache = queues.stream().anyMatch(queue -> queue.seen() == ResetObservation.CONTINUED_WITH_CACHE);
        return Optional.of("The reset was followed in " + named(queues) + "." + progress(queues)
                + (hasCache
                        ? " A lite pull consumer had already fetched messages before that, and still gives them to its application."
                        : "")
                + (wasAway
                        ? " The broker was away after the reset, and cannot tell what the group read meanwhile."
                        : ""));
    }

    private static String progress(List<Queue> queues) {
        long again = 0;
        long committed = 0;
        for (Queue queue : queues) {
            Long from = queue.reset().from();
            Long target = queue.target();
            if (from != null && target != null && target < from) {
                again += from - target;
                committed += Math.max(0, Math.min(queue.offset(), from) - target);
            }
        }
        Queue first = queues.get(0);
        if (again == 0) {
            return first.target() == null ? "" : " The group continued from " + target(queues) + ".";
        }
        return " The group got the messages again from " + target(queues) + ", and "
                + (queues.size() == 1 && committed < again
                        ? "is at " + first.offset() + " of " + first.reset().from()
                        : "has committed " + committed + " of those " + again)
                + ".";
    }

    /** Returns a step for each kind of reset that was not followed, the lost ones first. */
    public static List<Step> steps(String group, List<Queue> queues) {
        Map<ResetObservation, List<Queue>> kinds = new EnumMap<>(ResetObservation.class);
        queues.stream()
                .filter(queue -> queue.state() != ResetState.FOLLOWED)
                .forEach(queue -> kinds.computeIfAbsent(queue.seen(), first -> new ArrayList<>())
                        .add(queue));
        List<Step> steps = new ArrayList<>();
        kinds.forEach((seen, its) -> {
            String text = opening(seen.state()) + named(its) + ": " + explain(seen, its);
            if (seen.state() == ResetState.LOST) {
                steps.add(
                        0,
                        GroupAdvice.step(
                                text + " For the offsets:", "tidemark", "offsets", "history", "--group", group));
            } else {
                steps.add(GroupAdvice.step(text));
            }
        });
        return steps;
    }

    private static String opening(ResetState state) {
        return switch (state) {
            case WAITING -> "A reset is waiting in ";
            case FOLLOWED -> "The reset was followed in ";
            case LOST -> "A reset was lost in ";
            case CHOSEN -> "An application has left the reset in ";
            case UNVERIFIED -> "It is unknown whether the reset had an effect in ";
        };
    }

    private static String explain(ResetObservation seen, List<Queue> queues) {
        List<String> names = queues.stream()
                .map(Queue::consumer)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        String who = names.isEmpty()
                ? "a consumer"
                : names.size() == 1 ? "the consumer " + names.get(0) : "each of the consumers " + Words.some(names);
        String target = target(queues);
        String own = offset(queues, queue -> queue.reset().consumerOffset())
                .map(at -> ", " + at)
                .orElse("");
        boolean isOverdue = queues.stream().anyMatch(Queue::isOverdue);
        String once = isOverdue ? ONCE : "";
        String restart = isOverdue
                ? " If it hangs in a message, or keeps failing one, restart the consumer, which then starts from "
                        + target + "." + ONCE
                : "";
        return switch (seen) {
            case NO_CONSUMER ->
                queues.stream().allMatch(queue -> Objects.equals(queue.consumers(), 0L))
                        ? "no consumer is running, as of the broker's last report. The next consumer starts from "
                                + target + "."
                        : (names.isEmpty() ? "no consumer has" : who + " has not") + " continued from " + target
                                + (isOverdue ? "." : " yet.") + once;
            case NOT_SUBSCRIBED ->
                "the group's running consumers do not read this topic. One that does will start from " + target + ".";
            case NOT_PULLING ->
                who + " has not pulled since the reset, and still commits its old offset" + own
                        + ". A consumer stops pulling while its cache is full." + restart;
            case PAUSING ->
                who + " was sent the reset, and has not continued from " + target
                        + " yet. On this broker, a reset makes a Java push consumer pause 10 s for each broker and topic."
                        + once;
            case NOT_CONTINUED -> who + " has not continued from " + target + (isOverdue ? "." : " yet.") + restart;
            case CHOOSING ->
                who + " chooses its own offsets, and has not pulled from " + target + ". Move it in the application.";
            case DRAINING ->
                "a consumer has pulled from " + target
                        + ", but may still commit messages that it had fetched before. The wait ends within 20 s.";
            case UNMOVED ->
                who + " has pulled from " + target + ", but has not committed the message there"
                        + (isOverdue ? "." : " yet.") + restart;
            case CONTINUED, CONTINUED_AFTER_LOAD, CONTINUED_WITH_CACHE -> who + " continued from " + target + ".";
            case SOUGHT ->
                who + " pulled from " + target + ", and then chose its own offset" + own
                        + ". The broker cannot tell whether it processed the messages before that. To move it, change the application.";
            case UNSEEN ->
                who + " has reached " + target
                        + ", but the broker was away or did not see it jump there, and cannot tell whether"
                        + " it read the messages before.";
            case OLD_OFFSET ->
                who + " has fetched the messages again from " + target + ", but keeps committing its old offset" + own
                        + ". Its application has either finished them, or has not begun. If it hangs in a message, stop the"
                        + " consumer, reset those queues again, and start it.";
            case ONE_INSTANCE ->
                who + " continued from " + target
                        + ", but the group broadcasts, so its other instances keep their own offsets."
                        + " To move those, stop them, and change their local offset files.";
            case IGNORED ->
                who
                        + " ignored it, and continued from the old offset. Stop the group's consumers, and reset only those queues again.";
            case OWN_OFFSET ->
                who + " chose its own offset" + own + ". An application that does so, with seek or assign or by"
                        + " broadcasting, must be moved in the application.";
            case FAILED ->
                "the broker could not apply it, because RocketMQ threw an exception, which is in the broker's log. Reset only those"
                        + " queues again.";
            case PASSED ->
                who + " pulled messages that it was to skip, and has passed " + target
                        + " by itself. Another reset would gain nothing.";
        };
    }

    private static String named(List<Queue> queues) {
        return Words.some(List.of(queues.get(0).name()), queues.size());
    }

    private static String target(List<Queue> queues) {
        return offset(queues, Queue::target).map(target -> "offset " + target).orElse("the new offsets");
    }

    /** Returns an offset that is known, and the same in all queues. */
    private static Optional<Long> offset(List<Queue> queues, Function<Queue, @Nullable Long> of) {
        return Optional.ofNullable(of.apply(queues.get(0)))
                .filter(first -> queues.stream().allMatch(queue -> first.equals(of.apply(queue))));
    }
}
