package io.tidemark.advice;

import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.GroupLagBody.Position;
import io.tidemark.core.protocol.lag.GroupLagBody.Step;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagCause;
import io.tidemark.core.protocol.lag.ResetState;
import io.tidemark.core.text.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains why a group's messages wait, and gives the next steps. No command of {@code tidemark} changes anything without {@code --execute}. */
public final class GroupAdvice {
    private final GroupLagSummary summary;
    private final String defaultBroker;
    private final Set<String> observedTopics = new HashSet<>();
    private final List<Step> steps = new ArrayList<>();

    private record Finding(String cause, String topic) {}

    private GroupAdvice(GroupLagSummary summary, String defaultBroker) {
        this.summary = summary;
        this.defaultBroker = defaultBroker;
    }

    /**
     * Returns a page with the steps for its positions; there are none if they need no attention.
     *
     * @param defaultBroker the default broker's name, or "" if it is not known
     */
    public static GroupLagBody addTo(GroupLagBody page, String defaultBroker) {
        List<Position> queues = Stream.concat(page.positions().stream(), page.queuesWithoutOffset().stream())
                .toList();
        GroupAdvice advice = new GroupAdvice(page.summary(), defaultBroker);
        queues.stream()
                .filter(queue -> queue.observer() != null)
                .forEach(queue -> advice.observedTopics.add(queue.topic()));
        advice.explainSilence(queues);
        advice.explainCauses(queues);
        advice.explainResets(queues);
        advice.explainStatus(queues);
        advice.explainLosses();
        return page.withSteps(advice.steps);
    }

    private void explainSilence(List<Position> queues) {
        if (summary.unknownMillis() != null) {
            String broker = queues.stream()
                    .filter(queue -> queue.unknownMillis() != null)
                    .map(this::broker)
                    .findFirst()
                    .orElse("");
            add(
                    (broker.isEmpty() ? "One of its brokers" : "Broker " + broker) + " has not reported for "
                            + Words.duration(summary.unknownMillis()) + ". For the cause:",
                    "tidemark",
                    "brokers",
                    "check");
            if (!broker.isEmpty()) {
                add(
                        "If that broker is gone for good, plan removing its offsets:",
                        "tidemark",
                        "brokers",
                        "forget",
                        broker,
                        "--delete-positions");
            }
        }
    }

    private void explainCauses(List<Position> queues) {
        Map<Finding, List<Position>> findings = queues.stream()
                .filter(queue -> queue.cause() != null)
                .collect(Collectors.groupingBy(
                        queue -> new Finding(Objects.toString(queue.cause(), ""), queue.topic()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        if (summary.causes() != null) {
            summary.causes()
                    .forEach((cause, topics) ->
                            topics.forEach(topic -> findings.putIfAbsent(new Finding(cause, topic), List.of())));
        }
        findings.forEach((finding, its) -> {
            LagCause cause = LagCause.ofToken(finding.cause());
            if (cause == null) {
                add("The broker reports " + finding.cause() + " for " + finding.topic() + ".");
            } else {
                explain(cause, finding.topic(), its);
            }
        });
    }

    /** @param queues empty if they are on another page */
    private void explain(LagCause cause, String topic, List<Position> queues) {
        Optional<Position> first = queues.stream().findFirst();
        String named = first.map(GroupAdvice::name).orElse(topic)
                + (queues.size() > 1 ? " and " + (queues.size() - 1) + " more" : "");
        String consumer = "the consumer" + first.map(GroupAdvice::consumer).orElse("");
        String brokers = queues.isEmpty()
                ? "a broker"
                : Words.some(queues.stream()
                        .map(this::broker)
                        .map(name -> name.isEmpty() ? "the default broker" : name)
                        .distinct()
                        .toList());
        switch (cause) {
            case MIXED_SUBSCRIPTIONS ->
                add("Only some of the group's consumers subscribe to " + topic
                        + " without broadcasting, but RocketMQ divides its queues among all. Messages wait in " + named
                        + ". Give all consumers the same subscriptions, or use one group per topic.");
            case DUPLICATE_CLIENT_IDS ->
                add(
                        "Some of the group's consumers have the same client id, so they take the same queues. Messages wait in "
                                + named + ". Give each consumer its own instanceName.");
            case NEVER_READ ->
                add(
                        first.map(GroupAdvice::consumer).orElse("").isEmpty()
                                ? "No consumer has committed an offset in " + named
                                        + ". Check the consumers' allocation strategy, and look for a blocked listener."
                                : "Messages wait in " + named + ", where " + consumer
                                        + " has never committed an offset. If it is a pull consumer that the application"
                                        + " does not poll, remove it or give it another group. Otherwise look for a"
                                        + " blocked listener.");
            case RESET_WAITING, RESET_LOST -> {
                // See explainResets.
            }
            case STALE_LOCK ->
                add(
                        "The lock of " + named + " belongs to " + consumer
                                + ", which is not connected. Its successor gets the lock within 80 s. Do not skip: the waiting message is not at fault.");
            case UNSUBSCRIBED ->
                addDeletion(
                        "The group no longer subscribes to " + topic + ".",
                        "If that is intended, plan removing its offsets:",
                        topic);
            case REMOVED_QUEUE ->
                add(
                        "The group has "
                                + (queues.isEmpty()
                                        ? "unread messages"
                                        : Words.count(
                                                queues.stream()
                                                        .mapToLong(queue -> orZero(queue.stranded()))
                                                        .sum(),
                                                "unread message"))
                                + " in removed queues (" + named
                                + "), which lag does not count. Raise the topic's readQueueNums until they are consumed. If a failover has lost the topic, create it again.");
            case MIXED_FILTERS ->
                add(
                        "The group drops messages of " + topic + ", because its consumers have different filters"
                                + first.map(Position::filters)
                                        .map(filters -> ": '" + String.join("' and '", filters) + "'")
                                        .orElse("")
                                + ". Give all the same filter, or use one group per filter. Then reset the group to read those messages.");
            case GROUP_MISSING ->
                add("The group does not exist on " + brokers
                        + ", where autoCreateSubscriptionGroup is false. Messages wait in " + named
                        + ". Create the group there with 'mqadmin updateSubGroup'.");
            case PAUSED ->
                add(
                        "The group is paused on " + brokers + " by consumeEnable=false, so messages wait in " + named
                                + ". To resume it, use 'mqadmin updateSubGroup' with '-s true' and the group's other settings.");
            case READ_FORBIDDEN ->
                add(
                        "The group may not read " + topic + " on " + brokers
                                + ". Check the topic's perm, the broker's brokerPermission, and whether the topic is forbidden for the group.");
            case BROADCASTING ->
                addDeletion(
                        "The group's consumers now broadcast, and keep their offsets themselves. The lag in " + topic
                                + " is that of old offsets.",
                        "To plan removing them:",
                        topic);
        }
    }

    /** A reset can also wait where no message does, so its state decides, and not the cause. */
    private void explainResets(List<Position> queues) {
        List<ResetAdvice.Queue> resets = new ArrayList<>();
        Set<String> topics = new HashSet<>();
        for (Position queue : queues) {
            GroupLagBody.Reset reset = queue.reset();
            ResetState state = ResetState.of(reset == null ? null : reset.state(), queue.held(), queue.cause());
            if (state != null) {
                resets.add(new ResetAdvice.Queue(
                        state,
                        name(queue),
                        queue.offset(),
                        queue.consumers(),
                        reset == null ? GroupLagBody.Reset.of(state, queue.client(), queue.clientAddress()) : reset,
                        isOverdue(queue)));
            }
            if (state != null && state != ResetState.FOLLOWED) {
                topics.add(queue.topic());
            }
        }
        if (summary.causes() != null) {
            summary.causes().forEach((cause, ofCause) -> {
                ResetState state = ResetState.of(null, false, cause);
                for (String topic : ofCause) {
                    // Its queues are on another page.
                    if (state != null && !topics.contains(topic)) {
                        resets.add(new ResetAdvice.Queue(
                                state,
                                topic,
                                -1,
                                summary.consumers(),
                                GroupLagBody.Reset.of(state, null, null),
                                false));
                    }
                }
            });
        }
        steps.addAll(ResetAdvice.steps(summary.group(), resets));
    }

    /** A queue that was reset to its end has no waiting message, and so never stalls. It is idle a minute after the reset. */
    private static boolean isOverdue(Position queue) {
        Long own = queue.reset() == null ? null : queue.reset().consumerOffset();
        return queue.status() == GroupStatus.STALLED
                || (queue.status() == GroupStatus.IDLE && own != null && own != queue.offset());
    }

    /** A queue with a known cause is not stuck on a message, so a skip would only drop a healthy one. */
    private void explainStatus(List<Position> queues) {
        Position worst = queues.stream()
                .filter(queue -> queue.status() == summary.status()
                        && queue.unknownMillis() == null
                        && Objects.toString(queue.cause(), "").isEmpty())
                .min(Comparator.comparing(queue -> queue.skipRepeats() == null))
                .orElse(null);
        if (worst != null && worst.status() == GroupStatus.STOPPED) {
            addDeletion(
                    "Start the consumers of " + worst.topic() + ".",
                    "If the group no longer reads it, plan removing its offsets:",
                    worst.topic());
        } else if (worst != null && worst.status() == GroupStatus.STALLED) {
            steps.addAll(StallAdvice.steps(summary.group(), broker(worst), worst));
        }
    }

    private void explainLosses() {
        if (summary.retriedPercent() != null) {
            add("Its consumers fail " + summary.retriedPercent()
                    + " % of the messages that they get, and their logs say why. After"
                    + " its last retry, a message becomes a dead letter.");
        }
        if (orZero(summary.deadLettersPerMinute()) > 0) {
            add("Its consumers give up on " + Words.count(orZero(summary.deadLettersPerMinute()), "message")
                    + " per minute. They are in the topic %DLQ%" + summary.group()
                    + "; the consumers' logs have the cause.");
        }
        if (orZero(summary.expired()) > 0) {
            add(
                    "Brokers deleted " + Words.count(orZero(summary.expired()), "message")
                            + " before the group read them. Send them again if they matter. To prevent this, add consumers or raise the broker's fileReservedTime.");
        }
    }

    /** RocketMQ has no command that removes a group's offsets in one topic. */
    private void addDeletion(String finding, String offer, String topic) {
        if (observedTopics.contains(topic)) {
            add(finding + " Tidemark cannot remove the group's offsets there while the broker only observes.");
        } else {
            add(
                    finding + " " + offer,
                    "tidemark",
                    "offsets",
                    "delete",
                    "--group",
                    summary.group(),
                    "--topic",
                    topic,
                    "--all-brokers");
        }
    }

    private void add(String text, String... words) {
        steps.add(step(text, words));
    }

    /** Leaves out an option whose value is "", and joins one to a name that would be read as another option. */
    static Step step(String text, String... words) {
        Deque<String> command = new ArrayDeque<>();
        for (String word : words) {
            if (word.isEmpty()) {
                command.removeLast();
            } else {
                command.add(
                        word.startsWith("-") && command.getLast().matches("--[a-z]+")
                                ? command.removeLast() + "=" + word
                                : word);
            }
        }
        return new Step(text, List.copyOf(command));
    }

    private String broker(Position queue) {
        return queue.broker().isEmpty() ? defaultBroker : queue.broker();
    }

    static String name(Position queue) {
        return ResetAdvice.name(queue.broker(), queue.topic(), queue.queueId());
    }

    /** Returns the id and address of a queue's consumer, each after a space; "" if both are unknown. */
    static String consumer(Position queue) {
        return (queue.client() == null ? "" : " " + queue.client())
                + (queue.clientAddress() == null ? "" : " at " + queue.clientAddress());
    }

    private static long orZero(@Nullable Long number) {
        return number == null ? 0 : number;
    }
}
