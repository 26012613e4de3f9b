package io.tidemark.broker.simulation;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a consumer or an operator has done to a position.
 *
 * @param id ascends with time
 * @param offset null for a delete
 * @param logEnd the last message of the broker's log at the time
 * @param passed the message before the offset
 * @param resets the ids of the resets and deletes that this move is, or comes after in the same table
 */
record Move(
        int id,
        Kind kind,
        @Nullable Long offset,
        @Nullable Message logEnd,
        @Nullable Message passed,
        Set<Integer> resets) {
    /** The state of a position that has never moved. */
    static final Move NONE = new Move(0, Kind.COMMIT, null, null, null, Set.of());

    enum Kind {
        COMMIT,
        COMMIT_ON_SLAVE,
        /** A commit of a consumer that the broker has sent back, because the offset was beyond the queue. */
        CORRECTION,
        /** An operator's reset or delete. */
        RESET
    }

    /** Returns the move that follows this one in a table. */
    Move then(int nextId, Kind nextKind, @Nullable Long nextOffset, Store store, Position position) {
        List<Message> queue = store.queue(position);
        int count = nextOffset == null ? 0 : (int) Math.min(nextOffset, queue.size());
        Move next =
                new Move(nextId, nextKind, nextOffset, store.last(), count == 0 ? null : queue.get(count - 1), resets);
        return next.rewinds() ? next.after(List.of(nextId)) : next;
    }

    Move after(Collection<Integer> otherResets) {
        if (resets.containsAll(otherResets)) {
            return this;
        }
        Set<Integer> all = new HashSet<>(resets);
        all.addAll(otherResets);
        return new Move(id, kind, offset, logEnd, passed, all);
    }

    Move at(long otherOffset) {
        return new Move(id, kind, otherOffset, logEnd, passed, resets);
    }

    boolean rewinds() {
        return kind == Kind.RESET || kind == Kind.CORRECTION;
    }

    long offsetOrZero() {
        return offset == null ? 0 : offset;
    }

    static Move later(Move first, Move second) {
        return first.id >= second.id ? first : second;
    }
}
