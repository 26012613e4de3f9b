package io.tidemark.testkit.history;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks a run while it is in progress. Each position must have one writer, whose offsets grow and which has one commit in
 * flight at most. Then no read that began after an acknowledgement may return less, and no read may return more than the last
 * attempted commit. Thread-safe.
 *
 * <p>A commit with an unknown outcome may be applied at any time, even after a greater acknowledged one. A read may therefore
 * return its offset, however small. Only the checkers of whole histories can verify the order of such commits.
 *
 * <p>Rules: {@link Rule#BELOW_ACKNOWLEDGED} and {@link Rule#ABOVE_ATTEMPTED}; only the second applies to stale reads. A load
 * that writes differently gets {@link Verdict.Unknown}. Cost: O(1) time per position of an operation; three numbers per
 * position, and one per commit with an unknown outcome.
 */
public final class MonotoneChecker {

    private final Map<PositionKey, WatchedPosition> positions = new ConcurrentHashMap<>();

    /** The first violation. Guarded by this, like the fields below. */
    private @Nullable Fault fault;

    private @Nullable String misuse;
    private long completed;

    /** @param acknowledged the commit that was acknowledged before, or -1 */
    private record Fault(Rule rule, String explanation, int acknowledged, int read) {}

    /** What was acknowledged when a read began. */
    public static final class ReadMark {
        private final List<PositionKey> keys;
        private final List<WatchedPosition.Acknowledged> floors;

        private ReadMark(List<PositionKey> keys, List<WatchedPosition.Acknowledged> floors) {
            this.keys = keys;
            this.floors = floors;
        }
    }

    /** A client is about to commit; the number of the operation is the recorder's. */
    public void commitBegins(String client, List<Position> committed) {
        for (Position position : committed) {
            String wrong = watched(position.key()).begin(client, position.offset());
            if (wrong != null) {
                misused("%s: %s".formatted(position, wrong));
            }
        }
    }

    /** Records the end of a commit, whatever its outcome. */
    public void commitEnded(int operation, List<Position> committed, Outcome outcome) {
        committed.forEach(position -> watched(position.key()).end(position.offset(), operation, outcome));
    }

    /** A client is about to read. */
    public ReadMark queryBegins(OperationKind kind, List<PositionKey> keys) {
        List<WatchedPosition.Acknowledged> floors = keys.stream()
                .map(key -> kind == OperationKind.QUERY ? watched(key).acknowledged() : WatchedPosition.NOTHING_YET)
                .toList();
        return new ReadMark(List.copyOf(keys), floors);
    }

    /**
     * Checks the result of a read.
     *
     * @param offsets one for each requested position, in the same order
     */
    public void completed(int operation, ReadMark mark, List<Optional<Long>> offsets) {
        List<Fault> faults = new ArrayList<>();
        for (int i = 0; i < offsets.size(); i++) {
            long offset = offsets.get(i).orElse(History.NOTHING);
            PositionKey key = mark.keys.get(i);
            WatchedPosition.Acknowledged floor = mark.floors.get(i);
            if (offset < floor.offset() && !watched(key).isUnknown(offset)) {
                String explanation = "%s was read, but %d was acknowledged before the read began"
                        .formatted(History.position(key, offset), floor.offset());
                faults.add(new Fault(Rule.BELOW_ACKNOWLEDGED, explanation, floor.operation(), operation));
            } else if (offset > watched(key).attempted()) {
                String explanation = "%s was read, but the last that was tried is %s"
                        .formatted(
                                History.position(key, offset),
                                History.position(key, watched(key).attempted()));
                faults.add(new Fault(Rule.ABOVE_ATTEMPTED, explanation, -1, operation));
            }
        }
        synchronized (this) {
            completed++;
            if (fault == null && !faults.isEmpty()) {
                fault = faults.get(0);
            }
        }
    }

    /** Returns whether no violation was found so far. */
    public synchronized boolean isFaultless() {
        return fault == null && misuse == null;
    }

    /** The verdict when the run has ended, with the operations of its history. */
    public synchronized Verdict verdict(History history, long completedMin) {
        Findings findings = new Findings(MonotoneChecker.class, history);
        String wrong = misuse;
        if (wrong != null) {
            return findings.unknown(wrong);
        }
        Fault first = fault;
        if (first != null) {
            findings.add(first.rule, first.explanation, first.acknowledged, first.read);
        } else if (completed < completedMin) {
            return findings.unknown("only %d completed reads, expected at least %d".formatted(completed, completedMin));
        }
        return findings.verdict(completedMin);
    }

    private WatchedPosition watched(PositionKey key) {
        return positions.computeIfAbsent(key, absent -> new WatchedPosition());
    }

    private synchronized void misused(String wrong) {
        if (misuse == null) {
            misuse = wrong;
        }
    }
}
