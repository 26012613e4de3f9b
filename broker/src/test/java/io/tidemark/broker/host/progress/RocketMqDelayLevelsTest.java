package io.tidemark.broker.host.progress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RocketMqDelayLevelsTest {
    /** Has the members of RocketMQ's service, and starts as that does. */
    private static final class Service {
        final AtomicBoolean started = new AtomicBoolean();
        final Map<Integer, Long> offsetTable = new ConcurrentHashMap<>(Map.of(1, 10L, 2, 20L));
        final Map<Integer, Long> delayLevelTable = Map.of(1, 1_000L, 2, 5_000L, 3, 10_000L);
        final ScheduledThreadPoolExecutor deliverExecutorService = new ScheduledThreadPoolExecutor(1);
        final Queue<String> runs = new ConcurrentLinkedQueue<>();

        final class DeliverDelayedMessageTimerTask implements Runnable {
            private final String start;

            DeliverDelayedMessageTimerTask(int level, long offset) {
                this.start = level + ":" + offset;
            }

            @Override
            public void run() {
                runs.add(start);
            }
        }

        @SuppressWarnings("FutureReturnValueIgnored")
        void schedule(int level, long delayMillis) {
            started.set(true);
            deliverExecutorService.schedule(
                    new DeliverDelayedMessageTimerTask(level, offsetTable.getOrDefault(level, 0L)),
                    delayMillis,
                    TimeUnit.MILLISECONDS);
        }
    }

    private final Service service = new Service();
    private final RocketMqDelayLevels levels = new RocketMqDelayLevels(
            service.started,
            service.offsetTable,
            service.delayLevelTable.keySet(),
            () -> service.deliverExecutorService,
            (level, offset) -> service.new DeliverDelayedMessageTimerTask(level, offset));

    private void start(long delayMillis) {
        service.delayLevelTable.keySet().forEach(level -> service.schedule(level, delayMillis));
    }

    @AfterEach
    void stop() {
        service.deliverExecutorService.shutdownNow();
    }

    @Test
    void aStartIsReportedOnceAndOnlyWhenEveryLevelHasItsTask() {
        assertThat(levels.offsets()).isEmpty();
        service.schedule(1, 60_000);
        service.schedule(2, 60_000);
        assertThat(levels.pollStart()).isFalse();

        service.schedule(3, 60_000);

        assertThat(levels.pollStart()).isTrue();
        assertThat(levels.pollStart()).isFalse();
    }

    @Test
    void eachHeldLevelBeginsOnceAtTheHigherOffset() {
        start(60_000);
        assertThat(levels.pollStart() && levels.hold()).isTrue();
        assertThat(service.deliverExecutorService.getQueue()).isEmpty();

        levels.release(Map.of(1, 15L, 2, 5L, 9, 1L));

        assertThat(levels.offsets()).isEqualTo(Map.of(1, 15L, 2, 20L));
        service.deliverExecutorService.getQueue().forEach(Runnable::run);
        assertThat(service.runs).containsExactlyInAnyOrder("1:15", "2:20", "3:0");
    }

    @Test
    void noLevelIsHeldOnceOneHasBegun() {
        service.schedule(1, 0);
        service.schedule(2, 60_000);
        service.schedule(3, 60_000);
        await().until(levels::pollStart);

        assertThat(levels.hold()).isFalse();
        await().untilAsserted(() ->
                assertThat(service.deliverExecutorService.getQueue()).hasSize(2));
    }

    @Test
    void aServiceThatHasStoppedMeanwhileIsLeftAlone() {
        start(60_000);
        assertThat(levels.pollStart() && levels.hold()).isTrue();
        service.started.set(false);
        service.deliverExecutorService.shutdown();

        levels.release(Map.of(1, 15L));

        assertThat(service.offsetTable).containsEntry(1, 10L);
    }
}
