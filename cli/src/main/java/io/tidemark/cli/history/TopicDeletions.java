package io.tidemark.cli.history;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.time.PastPoint;
import io.tidemark.client.Bookmark;
import io.tidemark.client.History;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.RefusedException;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The topics that brokers have deleted since a point in the past. A new topic of the same name starts at offset 0, so the
 * offsets from that point would skip its messages.
 */
public final class TopicDeletions {
    private static final int EVENTS_MAX = 100_000;

    private record Topic(String name, String broker) {
        static Topic of(PositionKey key) {
            return new Topic(RowKey.topic(key.row()), RowKey.broker(key.row()));
        }
    }

    private final Terminal terminal;

    /** The latest deletion of each topic. */
    private final Map<Topic, HistoryEvent> deletions = new HashMap<>();

    private TopicDeletions(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Reads the deletions after a point. Reports a history that is turned off or incomplete, as the other factories do. */
    public static TopicDeletions since(History history, Terminal terminal, PastPoint point) throws TidemarkException {
        return point instanceof PastPoint.Time at
                ? read(history, terminal, at.time(), event -> event.time().isAfter(at.time()))
                : since(history, terminal, Instant.EPOCH, ((PastPoint.Revision) point).revision());
    }

    /** Reads the deletions after a bookmark's creation. */
    public static TopicDeletions since(History history, Terminal terminal, Bookmark bookmark) throws TidemarkException {
        return since(history, terminal, bookmark.time(), bookmark.revision());
    }

    /** Reads the deletions after a revision, which is not older than {@code time}. */
    static TopicDeletions since(History history, Terminal terminal, Instant time, long revision)
            throws TidemarkException {
        return read(history, terminal, time, event -> event.revision() > revision);
    }

    private static TopicDeletions read(
            History history, Terminal terminal, Instant since, Predicate<HistoryEvent> isLater)
            throws TidemarkException {
        TopicDeletions found = new TopicDeletions(terminal);
        String unchecked = "Could not check whether a topic was re-created since then: ";
        try {
            // A group that was deleted before its topic has no such event, but another group may.
            HistoryResult<HistoryEvent> rewinds = history.events(HistoryQuery.ofAllGroups()
                    .ofKind(HistoryEvent.Kind.REWIND)
                    .since(since)
                    .limit(EVENTS_MAX));
            rewinds.items().stream().filter(isLater).forEach(found::add);
            if (!rewinds.complete() || rewinds.truncated()) {
                terminal.say(unchecked + "only a part of that time's history could be read.");
            }
        } catch (RefusedException | NoPermissionException e) {
            terminal.say(unchecked + e.getMessage());
        }
        return found;
    }

    /** A topic's deletion is the only rewind with a reason. Another rewind may share its entry with any removal. */
    private void add(HistoryEvent event) {
        if (event.kind() == HistoryEvent.Kind.REWIND && !event.reason().isEmpty()) {
            event.changes().stream()
                    .filter(change -> change.after().isEmpty())
                    .forEach(change -> deletions.putIfAbsent(Topic.of(change.key()), event));
        }
    }

    /** Names the deleted topics among positions that are only shown. */
    public void warn(List<Position> positions) {
        causes(positions, Position::key).forEach(cause -> terminal.say("Warning: " + cause));
    }

    /**
     * Returns the targets that are not in a deleted topic, and names the topics of the others.
     *
     * @throws CommandFailedException if all targets are in deleted topics
     */
    public <T> List<T> leaveOut(List<T> targets, Function<T, PositionKey> key) throws CommandFailedException {
        causes(targets, key)
                .forEach(cause ->
                        terminal.say("Left out: " + cause + " Reset that topic with --to-earliest or --to-datetime."));
        List<T> kept = targets.stream()
                .filter(target -> !deletions.containsKey(Topic.of(key.apply(target))))
                .toList();
        if (kept.isEmpty() && !targets.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.FAILED, "all these offsets are from before their topic was deleted. Nothing was changed.");
        }
        return kept;
    }

    private <T> List<String> causes(List<T> items, Function<T, PositionKey> key) {
        return items.stream()
                .map(key)
                .map(Topic::of)
                .distinct()
                .flatMap(topic -> Stream.ofNullable(deletions.get(topic)).map(event -> cause(topic, event)))
                .toList();
    }

    private static String cause(Topic topic, HistoryEvent deletion) {
        return "the topic " + topic.name() + " was deleted" + (topic.broker().isEmpty() ? "" : " on " + topic.broker())
                + " at " + deletion.time() + " (revision " + deletion.revision()
                + "). Its earlier offsets would skip the messages of a re-created topic.";
    }
}
