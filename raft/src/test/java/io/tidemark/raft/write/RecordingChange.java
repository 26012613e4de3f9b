package io.tidemark.raft.write;

import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.StoreFailure;
import org.jspecify.annotations.Nullable;

/** An operator's change that records its result. */
final class RecordingChange implements ChangeListener {

    private volatile @Nullable String result;

    /** Returns {@code changed@REVISION}, a failure's kind, or "" before there is a result. */
    String result() {
        String now = result;
        return now == null ? "" : now;
    }

    @Override
    public synchronized void changed(long revision, int positions) {
        setResult("changed@" + revision + ":" + positions);
    }

    @Override
    public synchronized void failed(StoreFailure failure) {
        setResult(failure.kind().name());
    }

    private void setResult(String next) {
        if (result != null) {
            throw new AssertionError("answered " + result + " and then " + next);
        }
        result = next;
    }
}
