package io.tidemark.scenarios.chaos;

import static org.awaitility.Awaitility.await;

import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.ClusterNode;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Sends few enough messages that several runs fit on a small machine. Owned by one thread. */
final class Trickle implements AutoCloseable {

    private final Producer producer;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> task;
    private final AtomicLong sent = new AtomicLong();
    private volatile boolean sending;
    private volatile @Nullable Exception lastFailure;

    Trickle(Producer producer, Duration pause) {
        this.producer = producer;
        this.task = thread.scheduleWithFixedDelay(this::send, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Starts or continues to send, and waits until the broker has accepted a message for each queue. */
    void flow() {
        sending = true;
        long goal = sent.get() + Traffic.QUEUES;
        await().atMost(ClusterNode.PATIENCE).untilAsserted(() -> {
            if (sent.get() < goal) {
                throw new AssertionError("the broker accepts no messages: " + lastFailure);
            }
        });
    }

    /** Stops sending, and waits for the send in flight. */
    synchronized void pause() {
        sending = false;
    }

    @Override
    public void close() {
        task.cancel(true);
        thread.shutdown();
    }

    private synchronized void send() {
        if (sending) {
            try {
                producer.send(1);
                sent.incrementAndGet();
            } catch (Exception e) {
                lastFailure = e;
            }
        }
    }
}
