package io.tidemark.history.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.HistorySettings;
import io.tidemark.history.RecordedEvent;
import io.tidemark.raft.EntrySubscriber;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.RecordingRead;
import io.tidemark.raft.TableChange;
import io.tidemark.raft.ThreeStores;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.command.ConditionalPosition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Authored changes and their history in a cluster of three stores. */
@Tag("slow")
class ReplicatedHistoryTest extends ThreeStores {

    private static final PositionKey KEY = PositionKey.of("", "t", "g", 0);
    private static final Author AUTHOR = new Author(ChangeKind.RESET, "ops", "10.0.0.7", "replay", 0, 0);

    private final Map<String, NodeHistory> histories = new ConcurrentHashMap<>();

    private static List<Position> at(long offset) {
        return List.of(new Position(KEY, offset));
    }

    private static TableChange commitIf(long offset, long expected) {
        return TableChange.commitIf(List.of(new ConditionalPosition(new Position(KEY, offset), expected)), null);
    }

    @Override
    protected EntrySubscriber subscribe(EntrySubscriber.Source source) {
        NodeHistory history = NodeHistory.of(HistorySettings.DEFAULT, source);
        histories.put(source.settings().nodeId(), history);
        return history;
    }

    private HistoryPage<RecordedEvent> events(String node) {
        RecordingRead<HistoryPage<RecordedEvent>> page = new RecordingRead<>();
        Objects.requireNonNull(histories.get(node)).events(HistoryRange.of("g"), "", 100, page);
        return page.awaitResult();
    }

    @Test
    void everyNodeHasTheSameCompleteHistoryWithoutRejectedChanges() {
        String leader = leader();
        String follower = leader.equals("n1") ? "n2" : "n1";
        OffsetStore through = store(follower);
        change(through, commitIf(10, ConditionalPosition.ABSENT)).awaitResult();
        assertThat(change(through, commitIf(1, 9)).awaitFailure().kind()).isEqualTo(FailureKind.CONDITION_FAILED);
        long rewind = change(through, commitIf(8, 10)).awaitRevision();
        long reset = change(through, TableChange.reset(at(3)).by(AUTHOR)).awaitRevision();
        assertThat(change(through, TableChange.set(at(4)).by(AUTHOR))
                        .awaitFailure()
                        .kind())
                .isEqualTo(FailureKind.HELD);
        long created =
                change(through, TableChange.createBookmark("b", "g").by(AUTHOR)).awaitRevision();
        assertThat(change(through, TableChange.deleteBookmark("b", "other").by(AUTHOR))
                        .awaitFailure()
                        .kind())
                .isEqualTo(FailureKind.REFUSED);
        long deleted =
                change(through, TableChange.deleteBookmark("b", "g").by(AUTHOR)).awaitRevision();

        HistoryPage<RecordedEvent> page = events(leader);
        store(follower).close();
        stores.put(follower, open(follower, false));
        awaitCaughtUp(store(follower), store(leader));

        assertThat(page.complete()).isTrue();
        assertThat(page.items()).map(RecordedEvent::revision).containsExactly(deleted, created, reset, rewind);
        assertThat(page.items().get(2).author()).isEqualTo(AUTHOR);
        assertThat(page.items().get(2).changes()).containsExactly(new RecordedEvent.Change(KEY, 8, 3));
        assertThat(stores.keySet()).allSatisfy(node -> assertThat(events(node)).isEqualTo(page));
    }
}
