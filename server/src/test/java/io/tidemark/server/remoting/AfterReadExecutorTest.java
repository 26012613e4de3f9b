package io.tidemark.server.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AfterReadExecutorTest {

    private final EventLoops loops = EventLoops.start(1);
    private final Executor afterReading = new AfterReadExecutor(loops.workers());
    private final List<String> events = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        loops.stop();
    }

    private void read(Runnable after) {
        afterReading.execute(after);
        afterReading.execute(after);
        events.add("read by " + Thread.currentThread().getName());
    }

    @Test
    void deferredTaskRunsOnceAfterTheReadOnTheSameWorker() {
        Runnable after = () -> events.add("after, by " + Thread.currentThread().getName());
        loops.workers().submit(() -> read(after)).awaitUninterruptibly();
        loops.workers().submit(() -> read(after)).awaitUninterruptibly();
        loops.stop();

        String worker = events.get(0).substring("read by ".length());
        assertThat(events)
                .containsExactly(
                        "read by " + worker, "after, by " + worker, "read by " + worker, "after, by " + worker);
    }

    @Test
    void taskRunsAtOnceOnOtherThreads() {
        afterReading.execute(() -> events.add("by " + Thread.currentThread().getName()));

        assertThat(events).containsExactly("by " + Thread.currentThread().getName());
    }
}
