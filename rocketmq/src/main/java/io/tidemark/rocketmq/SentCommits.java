package io.tidemark.rocketmq;

import java.util.ArrayList;
import java.util.List;

/**
 * What the cluster has of one queue's offset, or is about to have: the last commit that it has acknowledged, and those
 * that were sent since. Belongs to a {@link QueueOffset}, which guards it.
 */
final class SentCommits {

    /** Oldest first. None has failed, and none but the first is acknowledged. */
    private final List<CommitAttempt> standing = new ArrayList<>();

    /** Whether nothing has to be sent for this offset in memory. */
    boolean cover(long memory) {
        return !standing.isEmpty() && newest().memory() == memory;
    }

    /** What was committed last; {@link QueueOffset#NONE} when nothing was, or the cluster has been asked since. */
    long lastOffset() {
        return standing.isEmpty() ? QueueOffset.NONE : newest().offset();
    }

    private CommitAttempt newest() {
        return standing.get(standing.size() - 1);
    }

    void add(CommitAttempt attempt) {
        standing.add(attempt);
    }

    /** What was sent before it no longer matters. */
    void succeeded(CommitAttempt attempt) {
        int at = standing.indexOf(attempt);
        if (at > 0) {
            standing.subList(0, at).clear();
        }
    }

    /** What was sent before it counts again. */
    void failed(CommitAttempt attempt) {
        int at = standing.indexOf(attempt);
        if (at >= 0) {
            // The cluster may have it all the same: an older offset has to be sent anew should memory go back to that.
            int same = at;
            while (same > 0 && standing.get(same - 1).memory() == attempt.memory()) {
                same--;
            }
            standing.remove(at);
            standing.subList(0, same).clear();
        }
    }

    /** Forgets all commits, so that any offset has to be sent. */
    void clear() {
        standing.clear();
    }

    /** The consumer goes on from what the cluster has; answers to earlier commits no longer matter. */
    void goOnFrom(long found) {
        standing.clear();
        standing.add(new CommitAttempt(QueueOffset.NONE, found));
    }
}
