package io.tidemark.history.store;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.history.AsOf;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.KnownOffset;
import io.tidemark.history.RecordedEvent;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.command.Authored;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommitOffsets;
import io.tidemark.table.command.ResetOffsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A log with a simulated clock, and nodes that apply it. */
abstract class HistoryFixture {

    static final long SECOND = 1_000;
    static final long MINUTE = 60 * SECOND;
    static final long HOUR = 60 * MINUTE;
    static final long DAY = 24 * HOUR;

    /** A midnight in the past. */
    static final long START = Instant.parse("2024-01-01T00:00:00Z").toEpochMilli();

    static final String GROUP = "billing";
    static final HistoryRange ALL = HistoryRange.of(GROUP);

    @TempDir
    Path directory;

    final List<Command> log = new ArrayList<>();
    private final List<SimulatedNode> nodes = new ArrayList<>();

    @AfterEach
    void closeNodes() {
        nodes.forEach(SimulatedNode::close);
    }

    /** Creates a node, which the test must start. */
    SimulatedNode node() {
        SimulatedNode node = new SimulatedNode(directory.resolve("n" + nodes.size()));
        nodes.add(node);
        return node;
    }

    /** Starts a node with an empty table, and applies the log. */
    SimulatedNode replay(SimulatedNode node) {
        node.start(List.of()).catchUp(log);
        return node;
    }

    static PositionKey queue(int queueId) {
        return PositionKey.of("", "orders", GROUP, queueId);
    }

    /** Appends an entry, and returns its revision. */
    long append(Command command) {
        log.add(command);
        return log.size();
    }

    /** Appends a commit at {@code after} milliseconds after the start. */
    long commit(long after, int queueId, long offset) {
        return append(new CommitOffsets.Builder().put(queue(queueId), offset).build(START + after));
    }

    long reset(long after, Author author, Map<PositionKey, Long> offsets) {
        CommitOffsets.Builder positions = new CommitOffsets.Builder();
        offsets.forEach(positions::put);
        return append(new Authored(author, new ResetOffsets(positions.build(START + after))));
    }

    long reset(long after, int queueId, long offset) {
        return reset(after, author(ChangeKind.RESET, 0), Map.of(queue(queueId), offset));
    }

    static Author author(ChangeKind kind, long operation) {
        return new Author(kind, "ops", "10.0.0.7", "replay \u00fc\n", operation, 0);
    }

    /** Returns the group's offsets by queue id, as of {@code after} milliseconds after the start. */
    static Map<Integer, Long> offsets(SimulatedNode node, long after) {
        return offsets(node.asOf(GROUP, AsOf.time(START + after)));
    }

    static Map<Integer, Long> offsets(HistoryPage<KnownOffset> page) {
        return page.items().stream()
                .collect(Collectors.toMap(known -> known.key().queueId(), KnownOffset::offset));
    }

    static List<Long> revisions(HistoryPage<RecordedEvent> page) {
        return page.items().stream().map(RecordedEvent::revision).toList();
    }
}
