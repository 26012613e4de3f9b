package io.tidemark.client.reset;

import io.tidemark.client.History;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.RefusedException;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The topics that brokers have deleted since a point in the past. A new topic of the same name starts at offset 0, so the
 * offsets from that point would skip its messages.
 */
public final class DeletedTopics {

    private static final int EVENTS_MAX = 100_000;

    /** The latest deletion of each topic, by the names of its broker and itself. */
    private final Map<List<String>, HistoryEvent> deletions = new HashMap<>();

    private Optional<String> doubt = Optional.empty();

    private DeletedTopics() {}

    /** Reads the deletions after a time. */
    public static DeletedTopics since(History history, Instant time) throws TidemarkException {
        return read(history, time, event -> event.time().isAfter(time));
    }

    /** Reads the deletions after a revision, which is not older than {@code time}. */
    public static DeletedTopics since(History history, Instant time, long revision) throws TidemarkException {
        return read(history, time, event -> event.revision() > revision);
    }

    private static DeletedTopics read(History history, Instant since, Predicate<HistoryEvent> isLater)
            throws TidemarkException {
        DeletedTopics found = new DeletedTopics();
        try {
            // A group that was deleted before its topic has no such event, but another group may.
            HistoryResult<HistoryEvent> rewinds = history.events(HistoryQuery.ofAllGroups()
                    .ofKind(HistoryEvent.Kind.REWIND)
                    .since(since)
                    .limit(EVENTS_MAX));
            rewinds.items().stream().filter(isLater).forEach(found::add);
            if (!rewinds.complete() || rewinds.truncated()) {
                found.doubt = Optional.of("only a part of that time's history could be read.");
            }
        } catch (RefusedException | NoPermissionException e) {
            found.doubt = Optional.of(String.valueOf(e.getMessage()));
        }
        return found;
    }

    /** A topic's deletion is the only rewind with a reason. Another rewind may share its entry with any removal. */
    private void add(HistoryEvent event) {
        if (event.kind() == HistoryEvent.Kind.REWIND && !event.reason().isEmpty()) {
            event.changes().stream()
                    .filter(change -> change.after().isEmpty())
                    .forEach(change -> deletions.putIfAbsent(topic(change.key()), event));
        }
    }

    /** Returns the deletion of a position's topic on its broker. */
    public Optional<HistoryEvent> deletionOf(PositionKey key) {
        return Optional.ofNullable(deletions.get(topic(key)));
    }

    /** Returns why a deletion may be missing. */
    public Optional<String> doubt() {
        return doubt;
    }

    private static List<String> topic(PositionKey key) {
        return List.of(RowKey.broker(key.row()), RowKey.topic(key.row()));
    }
}
