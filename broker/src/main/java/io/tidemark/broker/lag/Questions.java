package io.tidemark.broker.lag;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Hands the topics that a node asks about to the thread {@code tidemark-report}, and wakes it. Thread-safe; never blocks. */
public final class Questions {

    /** Further topics are dropped. The node then decides without their facts. */
    private static final int TOPICS_MAX = 2_000;

    private final BlockingQueue<String> topics = new LinkedBlockingQueue<>(TOPICS_MAX);
    private volatile @Nullable Thread reporter;

    public void add(Collection<String> asked) {
        asked.forEach(topics::offer);
        LockSupport.unpark(reporter);
    }

    /** Waits for a question for at most so long, and returns whether there is one. */
    boolean await(long nanos) {
        reporter = Thread.currentThread();
        if (topics.isEmpty()) {
            LockSupport.parkNanos(nanos);
        }
        return !topics.isEmpty();
    }

    List<String> take() {
        List<String> taken = new ArrayList<>();
        topics.drainTo(taken);
        return taken;
    }
}
