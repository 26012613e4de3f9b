package io.tidemark.cli.history;

import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.time.PastPoint;
import io.tidemark.client.Bookmark;
import io.tidemark.client.History;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.DeletedTopics;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** Tells the user of the {@link DeletedTopics} among some positions. */
public final class TopicDeletions {
    private final Terminal terminal;
    private final DeletedTopics deleted;

    private TopicDeletions(Terminal terminal, DeletedTopics deleted) {
        this.terminal = terminal;
        this.deleted = deleted;
        deleted.doubt()
                .ifPresent(why -> terminal.say("Could not check whether a topic was re-created since then: " + why));
    }

    /** Reads the deletions after a point. Reports a history that is turned off or incomplete, as the other factories do. */
    public static TopicDeletions since(History history, Terminal terminal, PastPoint point) throws TidemarkException {
        return point instanceof PastPoint.Time at
                ? new TopicDeletions(terminal, DeletedTopics.since(history, at.time()))
                : since(history, terminal, Instant.EPOCH, ((PastPoint.Revision) point).revision());
    }

    /** Reads the deletions after a bookmark's creation. */
    public static TopicDeletions since(History history, Terminal terminal, Bookmark bookmark) throws TidemarkException {
        return since(history, terminal, bookmark.time(), bookmark.revision());
    }

    /** Reads the deletions after a revision, which is not older than {@code time}. */
    private static TopicDeletions since(History history, Terminal terminal, Instant time, long revision)
            throws TidemarkException {
        return new TopicDeletions(terminal, DeletedTopics.since(history, time, revision));
    }

    /**
     * Names the deleted topics among some offsets, and returns the offsets to show. CSV leaves those topics out, because an import of it
     * could not tell that its offsets are from before the deletion.
     */
    public <T> List<T> toShow(List<T> offsets, Function<T, PositionKey> key, OutputFormat format) {
        boolean leavesOut = format == OutputFormat.csv;
        causes(offsets, key).forEach(cause -> terminal.say((leavesOut ? "Left out: " : "Warning: ") + cause));
        return offsets.stream()
                .filter(offset ->
                        !leavesOut || deleted.deletionOf(key.apply(offset)).isEmpty())
                .toList();
    }

    private <T> List<String> causes(List<T> items, Function<T, PositionKey> key) {
        return items.stream()
                .map(key)
                .flatMap(each -> deleted.deletionOf(each).map(event -> cause(each.row(), event)).stream())
                .distinct()
                .toList();
    }

    private static String cause(String row, HistoryEvent deletion) {
        return "the topic " + RowKey.topic(row) + " was deleted"
                + (RowKey.broker(row).isEmpty() ? "" : " on " + RowKey.broker(row))
                + " at " + deletion.time() + " (revision " + deletion.revision()
                + "). Its earlier offsets would skip the messages of a re-created topic.";
    }
}
