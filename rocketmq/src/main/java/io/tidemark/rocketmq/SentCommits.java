package io.tidemark.rocketmq;

import java.util.ArrayList;
import java.util.List;

/** One queue's last acknowledged commit and the commits sent since. Guarded by the owning {@link QueueOffset}. */
final class SentCommits {

    /** Oldest first. None has failed, and none but the first is acknowledged. */
    private final List<CommitAttempt> standing = new ArrayList<>();

    /** Returns whether the newest commit covers this in-memory offset, so that nothing has to be sent. */
    boolean cover(long memory) {
        return !standing.isEmpty() && newest().memory() == memory;
    }

    /** Returns the last offset sent, or {@link QueueOffset#NONE} if none was sent since the position was last read. */
    long lastOffset() {
        return standing.isEmpty() ? QueueOffset.NONE : newest().offset();
    }

    private CommitAttempt newest() {
        return standing.get(standing.size() - 1);
    }

    void add(CommitAttempt attempt) {
        standing.add(attempt);
    }

    /** Records a success and drops the earlier commits. */
    void succeeded(CommitAttempt attempt) {
        int at = standing.indexOf(attempt);
        if (at > 0) {
            standing.subList(0, at).clear();
        }
    }

    /** Removes a failed commit. Earlier commits of the same in-memory offset still cover that offset. */
    void failed(CommitAttempt attempt) {
        int at = standing.indexOf(attempt);
        if (at >= 0) {
            // The failed commit may still have been applied. Forget older offsets, so that they are sent again if the
            // in-memory offset returns to one of them.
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

    /**
     * Records that the consumer resumes at the cluster's offset. Results of earlier commits are ignored from now on.
     */
    void resumeFrom(long found) {
        standing.clear();
        standing.add(new CommitAttempt(QueueOffset.NONE, found));
    }
}
