package io.tidemark.server.guard;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.TopicFacts;
import io.tidemark.server.guard.OperatorChange.Target;
import io.tidemark.table.ChangeKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Decides whether a target's offset can be meant. Each method returns the cause and the remedy if it cannot. */
record OffsetRules(OperatorChange change, Past past, Site site) {

    private static final String RESET_INSTEAD =
            " To move the group there, reset it with --to-earliest or --to-datetime";

    Optional<Supplier<String>> fault(Target target, TableFacts table) {
        return ofDeletedTopic(target)
                .or(() -> olderThanItsMessages(target))
                .or(() -> beyondTheEnd(target, table))
                .or(() -> afterReadReplay(target, table))
                .or(() -> repeatedUndo(target, table));
    }

    /** Whether only the present facts of a target's topic can show that its offset is right. */
    boolean needsFacts(Target target) {
        return isBounded(target)
                && (change.terms().asOfMillis() > 0 || site.end(target).isEmpty());
    }

    /** A clone's offsets are another group's, and 0 is never beyond a queue. */
    private boolean isBounded(Target target) {
        return target.offset() > 0 && change.kind() != ChangeKind.CLONE;
    }

    private Optional<Supplier<String>> ofDeletedTopic(Target target) {
        return past.deletions().isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(past.deletions().get(List.of(target.broker(), target.topic())))
                        .map(millis ->
                                () -> "the topic " + target.topic() + " was deleted on " + broker(target) + " at "
                                        + Instant.ofEpochMilli(millis)
                                        + ". The offsets are from before that, and would skip the messages of a new topic."
                                        + RESET_INSTEAD);
    }

    /** A group that had an offset had also passed each message before it. This finds the deletions that the history lacks. */
    private Optional<Supplier<String>> olderThanItsMessages(Target target) {
        long asOfMillis = change.terms().asOfMillis();
        return asOfMillis == 0 || !isBounded(target)
                ? Optional.empty()
                : site.facts(target.broker(), target.topic())
                        .flatMap(topic -> topic.queue(target.key().queueId()))
                        .filter(queue -> queue.oldest() < target.offset() && queue.oldestMillis() > asOfMillis)
                        .map(TopicFacts.Queue::oldestMillis)
                        .map(millis ->
                                () -> "offset " + target.offset() + " is from " + Instant.ofEpochMilli(asOfMillis)
                                        + ", but the oldest message of " + queue(target) + " is from "
                                        + Instant.ofEpochMilli(millis)
                                        + ". The offset would skip the messages of a topic that was created again."
                                        + RESET_INSTEAD);
    }

    /** A silent broker's queues have reached at least what the group has committed. */
    private Optional<Supplier<String>> beyondTheEnd(Target target, TableFacts table) {
        if (!isBounded(target)) {
            return Optional.empty();
        }
        long committed = site.isSilent(target.broker()) ? table.committed(target.key()) : 0;
        return site.end(target)
                .filter(end -> target.offset() > Math.max(end, committed))
                .map(
                        end -> () ->
                                "offset " + target.offset() + " is beyond " + queue(target) + ", which ends at " + end
                                        + (site.isSilent(target.broker()) ? " as of the broker's last report" : "")
                                        + ". Choose a lower offset, or other queues with --queue and --broker. To skip all messages, reset with --to-latest");
    }

    private Optional<Supplier<String>> afterReadReplay(Target target, TableFacts table) {
        if (target.removes() || !past.undone().hasReplayed(target.key())) {
            return Optional.empty();
        }
        long committed = table.committed(target.key());
        return committed <= target.offset()
                ? Optional.empty()
                : Optional.of(
                        () -> "the replay of group " + RowKey.group(target.key().row())
                                + " is over: it began at offset "
                                + target.offset() + " of " + queue(target) + ", and the group is now at " + committed
                                + ". An undo cannot take back the repeats, and would cause more. Leave the group as it is");
    }

    private Optional<Supplier<String>> repeatedUndo(Target target, TableFacts table) {
        long revision = past.undone().revision();
        long committed = table.committed(target.key());
        return target.removes()
                        || committed <= target.offset()
                        || past.lastUndone().getOrDefault(target.key(), -1L) != revision
                ? Optional.empty()
                : Optional.of(() -> "revision " + revision + " has already been undone, and group " + target.group()
                        + " has read on from offset " + target.offset() + " to " + committed + " of " + queue(target)
                        + ". To repeat those messages on purpose, reset the group with --as-of " + (revision - 1));
    }

    private String queue(Target target) {
        return target.topic() + " queue " + target.key().queueId() + " on " + broker(target);
    }

    private String broker(Target target) {
        return site.names.told(target.broker());
    }
}
