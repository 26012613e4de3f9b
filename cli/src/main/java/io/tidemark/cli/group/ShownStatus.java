package io.tidemark.cli.group;

import io.tidemark.client.GroupLag;
import io.tidemark.client.PositionLag;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagCause;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The status of a group or position as people read it, which is never a plain OK if there is reason for doubt. */
public record ShownStatus(
        GroupStatus status,
        boolean unknown,
        boolean hasLast,
        boolean deadLetters,
        boolean expired,
        Map<String, List<String>> causes) {
    public static ShownStatus of(GroupLag group) {
        return new ShownStatus(
                group.status(),
                group.unknownFor().isPresent(),
                group.lastKnownStatus().isPresent(),
                isPositive(group.deadLettersPerMinute()),
                isPositive(group.expired()),
                group.causes());
    }

    static ShownStatus of(PositionLag position) {
        return new ShownStatus(
                position.status(),
                position.unknownFor().isPresent(),
                position.lastKnownStatus().isPresent(),
                false,
                isPositive(position.expired()),
                position.cause()
                        .map(cause -> Map.of(
                                cause, List.of(RowKey.topic(position.key().row()))))
                        .orElse(Map.of()));
    }

    private static boolean isPositive(Optional<Long> number) {
        return number.orElse(0L) > 0;
    }

    /** Whether a filter for its status selects it. As on the nodes, what is unknown is never OK or IDLE. */
    boolean hasStatus() {
        return !unknown || !isHealthyStatus();
    }

    private boolean has(LagCause cause) {
        return causes.containsKey(cause.token());
    }

    private boolean isHealthyStatus() {
        return status.severity() <= GroupStatus.OK.severity();
    }

    /** Returns the rank in the nodes' order {@code worst}. */
    public int severity() {
        boolean abandoned = Arrays.stream(LagCause.values()).anyMatch(cause -> cause.isAbandoned() && has(cause));
        return Math.max(
                status.severity(),
                (unknown || deadLetters || expired || abandoned) ? GroupStatus.LAGGING.severity() : 0);
    }

    /** Says what a group's status means for its consumers. Empty if a cause or a doubt says it better. */
    Optional<String> meaning() {
        if (!toString().equals(status.name())) {
            return Optional.empty();
        }
        return switch (status) {
            case STALLED -> Optional.of("messages wait in a queue that its consumers do not move");
            case STOPPED -> Optional.of("messages wait, and no consumer works on them");
            case FAILING -> Optional.of("its consumers fail many of their messages");
            case LAGGING -> Optional.of("its consumers work, but fall behind");
            case REWOUND -> Optional.of("an offset has moved back, so its consumers get messages again");
            case IDLE -> Optional.of("its offsets have not moved for a minute or more");
            case OK -> Optional.empty();
        };
    }

    @Override
    public String toString() {
        if (unknown) {
            return hasLast ? "unknown (was " + status + ")" : "unknown";
        }
        if (isHealthyStatus() && (deadLetters || expired)) {
            return status + (deadLetters ? ", but dead letters" : ", but expired messages");
        }
        List<String> dropped = causes.getOrDefault(LagCause.UNSUBSCRIBED.token(), List.of());
        if (isHealthyStatus() && !dropped.isEmpty()) {
            return status + ", but no longer subscribes to " + dropped.get(0) + (dropped.size() > 1 ? " and more" : "");
        }
        if (isHealthyStatus() && has(LagCause.REMOVED_QUEUE)) {
            return status + ", but unread messages in removed queues";
        }
        if (isHealthyStatus() && has(LagCause.RESET_LOST)) {
            return status + ", but a reset was lost";
        }
        return causes.isEmpty() ? status.name() : status + " (" + String.join(", ", causes.keySet()) + ")";
    }
}
