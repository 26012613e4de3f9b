package io.tidemark.server.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class CommitRateTest {

    private static final long SECOND = 1_000_000_000L;
    private static final int PER_SECOND = 100;

    /** The clock may pass its greatest value at any moment. */
    private long now = Long.MAX_VALUE - 3 * SECOND;

    private final CommitRate rate = new CommitRate(now);

    private boolean take(int commits) {
        return rate.take(commits, PER_SECOND, now);
    }

    private int takeAll() {
        int taken = 0;
        while (take(1)) {
            taken++;
        }
        return taken;
    }

    @Test
    void accumulatesAtMostTenSecondsOfTokens() {
        assertThat(takeAll()).isEqualTo(10 * PER_SECOND);

        now += SECOND / 2;
        assertThat(takeAll()).isEqualTo(PER_SECOND / 2);

        now += 1_000 * SECOND;
        assertThat(rate.isFull(now)).isTrue();
        assertThat(takeAll()).isEqualTo(10 * PER_SECOND);
        assertThat(rate.isFull(now)).isFalse();
    }

    @Test
    void acceptsAnOversizedBatchAndRepaysItOverTime() {
        assertThat(take(10 * PER_SECOND - 1)).isTrue();
        assertThat(take(60 * PER_SECOND)).isTrue();

        now += 59 * SECOND;
        assertThat(take(1)).isFalse();
        now += SECOND;
        assertThat(take(1)).isTrue();
        assertThat(take(1)).isFalse();
    }

    @Test
    void allowsAConsumersBurstEveryFiveSeconds() {
        for (int i = 0; i < 100; i++) {
            for (int queue = 0; queue < 5 * PER_SECOND; queue++) {
                assertThat(take(1)).as("round %d, queue %d", i, queue).isTrue();
            }
            now += 5 * SECOND;
        }
    }

    @Test
    void unusedTokensCanBeReturned() {
        takeAll();
        rate.giveBack(7, PER_SECOND);

        assertThat(takeAll()).isEqualTo(7);
    }

    @Test
    void concurrentThreadsShareOneBudget() throws Exception {
        int threads = 8;
        CyclicBarrier start = new CyclicBarrier(threads);
        ExecutorService loops = Executors.newFixedThreadPool(threads);
        List<Future<Integer>> taken = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            taken.add(loops.submit(() -> {
                start.await();
                int own = 0;
                while (rate.take(1, 100_000, now)) {
                    own++;
                }
                return own;
            }));
        }
        int sum = 0;
        for (Future<Integer> own : taken) {
            sum += own.get();
        }
        loops.shutdown();

        assertThat(sum).isEqualTo(1_000_000);
    }
}
