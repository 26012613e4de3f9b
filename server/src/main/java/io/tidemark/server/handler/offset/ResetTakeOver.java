package io.tidemark.server.handler.offset;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import io.tidemark.server.request.ReadResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.StoreFailures;
import io.tidemark.server.request.WriteResponder;
import io.tidemark.table.OffsetView;
import io.tidemark.table.command.ConditionalPosition;
import java.util.List;
import java.util.Optional;

/**
 * A {@code COMMIT_IF} with {@code takeOver=true}: a consumer's commit of the offsets that it has read, which ends the
 * holds of the resets that set them. It moves no offset, and ignores positions without a reset, so it is safe to repeat.
 *
 * <p>It takes two entries, a release and a conditional commit, because a conditional commit fails on a held position.
 * A late release may hit a newer reset. That reset then stays unfollowed, because the commit's condition fails.
 */
final class ResetTakeOver implements ChangeListener {

    private final OffsetStore store;
    private final RequestExchange exchange;

    /** The positions that have a reset. */
    private final List<Position> resets;

    /** @param unread a position whose reset the consumer has not read */
    private record Found(List<Position> resets, Optional<Position> unread) {}

    private ResetTakeOver(OffsetStore store, RequestExchange exchange, List<Position> resets) {
        this.store = store;
        this.exchange = exchange;
        this.resets = resets;
    }

    /** @param readRevision the revision at which the consumer read the positions */
    static void start(OffsetStore store, List<Position> read, long readRevision, RequestExchange exchange) {
        store.read(
                view -> find(view, read, readRevision),
                new ReadResponder<>(exchange, (revision, found) -> proceed(store, exchange, revision, found)));
    }

    private static Found find(OffsetView view, List<Position> read, long readRevision) {
        List<Position> resets = read.stream()
                .filter(position -> view.resetRevision(position.key()) > 0)
                .toList();
        return new Found(
                resets,
                resets.stream()
                        .filter(position -> view.offset(position.key()) != position.offset()
                                || view.resetRevision(position.key()) > readRevision)
                        .findFirst());
    }

    private static void proceed(OffsetStore store, RequestExchange exchange, long revision, Found found) {
        if (found.unread().isPresent()) {
            PositionKey key = found.unread().get().key();
            exchange.fail(
                    ErrorKind.CONDITION_FAILED,
                    "row=%s queueId=%s was reset after it was read, nothing was changed; read the position again"
                            .formatted(key.row(), key.queueId()));
        } else if (found.resets().isEmpty()) {
            exchange.succeed(AnswerHeader.success(revision).toFields());
        } else {
            store.change(
                    TableChange.release(
                            found.resets().stream().map(Position::key).toList()),
                    new ResetTakeOver(store, exchange, found.resets()));
        }
    }

    @Override
    public void changed(long revision, int positions) {
        List<ConditionalPosition> unmoved = resets.stream()
                .map(position -> new ConditionalPosition(position, position.offset()))
                .toList();
        store.change(TableChange.commitIf(unmoved, null), new WriteResponder(exchange));
    }

    @Override
    public void failed(StoreFailure failure) {
        StoreFailures.respond(exchange, failure);
    }
}
