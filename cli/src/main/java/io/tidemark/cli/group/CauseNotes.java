package io.tidemark.cli.group;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.client.PositionLag;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagCause;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The sentences that explain why a group's messages wait, and give the remedy: once per cause and topic. */
record CauseNotes(Terminal terminal, Servers servers) {
    private record Finding(LagCause cause, String topic) {}

    /** Returns a position's cause. An older node names none, but a hold shows that a reset waits. */
    static Optional<String> cause(PositionLag position) {
        boolean waits = position.held()
                && position.status() == GroupStatus.STALLED
                && position.unknownFor().isEmpty();
        return position.cause().or(() -> waits ? Optional.of(LagCause.RESET_WAITING.token()) : Optional.empty());
    }

    void explain(List<PositionLag> positions) {
        Map<Finding, List<PositionLag>> findings = new LinkedHashMap<>();
        for (PositionLag position : positions) {
            String topic = RowKey.topic(position.key().row());
            cause(position)
                    .map(LagCause::ofToken)
                    .ifPresent(cause -> findings.computeIfAbsent(new Finding(cause, topic), first -> new ArrayList<>())
                            .add(position));
        }
        findings.forEach((finding, queues) -> terminal.say(text(finding.cause(), finding.topic(), queues)));
    }

    private String text(LagCause cause, String topic, List<PositionLag> queues) {
        PositionLag first = queues.get(0);
        String group = RowKey.group(first.key().row());
        String named = GroupNotes.queue(first) + (queues.size() > 1 ? " and " + (queues.size() - 1) + " more" : "");
        return switch (cause) {
            case MIXED_SUBSCRIPTIONS ->
                "Only some of the group's consumers subscribe to " + topic
                        + " without broadcasting, but RocketMQ divides its queues among all. Messages wait in " + named
                        + ". Give all consumers the same subscriptions, or use one group per topic.";
            case DUPLICATE_CLIENT_IDS ->
                "Some of the group's consumers have the same client id, so they take the same queues."
                        + " Messages wait in " + named + ". Give each consumer its own instanceName.";
            case NEVER_READ ->
                "No consumer has committed an offset in " + named
                        + ". Check the consumers' allocation strategy, and look for a blocked listener.";
            case RESET_WAITING ->
                "A reset is waiting in " + named + ": the consumer" + GroupNotes.consumer(first)
                        + " has not continued from offset " + first.offset()
                        + ". If this lasts 30 s, restart that consumer. Another reset could drop a healthy message.";
            case UNSUBSCRIBED ->
                "The group no longer subscribes to " + topic + ". If that is intended, plan removing its positions: "
                        + servers.command("offsets", "delete", "--group", group, "--topic", topic, "--all-brokers");
            case REMOVED_QUEUE ->
                "The group has " + ChangePlan.count(stranded(queues), "unread message") + " in removed queues (" + named
                        + "), which lag does not count. Raise the topic's readQueueNums until they are consumed.";
            case MIXED_FILTERS ->
                "The group drops messages of " + topic + ", because its consumers have different filters: "
                        + first.filters().stream()
                                .map(filter -> "'" + new FreeText(filter) + "'")
                                .collect(Collectors.joining(" and "))
                        + ". Give all the same filter, or use one group per filter. Then reset the group to read those messages.";
            case GROUP_MISSING ->
                "The group does not exist on " + brokers(queues)
                        + ", where autoCreateSubscriptionGroup is false. Messages wait in " + named
                        + ". Create the group there with 'mqadmin updateSubGroup'.";
            case PAUSED ->
                "The group is paused on " + brokers(queues) + " by consumeEnable=false, so messages wait in " + named
                        + ". To resume it, use 'mqadmin updateSubGroup' with '-s true' and the group's other settings.";
            case READ_FORBIDDEN ->
                "The group may not read " + topic + " on " + brokers(queues)
                        + ". Check the topic's perm, the broker's brokerPermission, and whether the topic is forbidden for the group.";
            case BROADCASTING ->
                "The group's consumers now broadcast, and keep their offsets themselves. The lag in " + topic
                        + " is that of old offsets. To plan removing them: "
                        + servers.command("offsets", "delete", "--group", group, "--topic", topic, "--all-brokers");
            case RESET_LOST ->
                "A reset was lost in " + named
                        + ": the consumer ignored it, and continued from its own offset. Stop the"
                        + " group's consumers, and reset it again. For the offsets: "
                        + servers.command("offsets", "history", "--group", group);
        };
    }

    private static String brokers(List<PositionLag> queues) {
        return queues.stream()
                .map(queue -> RowKey.broker(queue.key().row()))
                .distinct()
                .map(name -> name.isEmpty() ? "the default broker" : name)
                .collect(Collectors.joining(", "));
    }

    private static long stranded(List<PositionLag> queues) {
        return queues.stream().mapToLong(queue -> queue.stranded().orElse(0L)).sum();
    }
}
