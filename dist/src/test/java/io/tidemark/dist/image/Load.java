package io.tidemark.dist.image;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;

/**
 * An application in a container that commits until {@link RunningLoad} stops it. Each byte of input requests a check.
 * The response is a line with the longest time between two acknowledgements since the previous check. A lost commit
 * ends the program with an {@link AssertionError}.
 */
interface Load {

    int PAUSE_MILLIS = 10;

    /** Enough that a check covers the return to normal service, and not only one lucky commit. */
    int COMMITS_PER_CHECK = 200;

    /** Returns when one more commit is acknowledged. */
    void commit() throws Exception;

    /** Compares Tidemark's offsets with the acknowledged commits. */
    void verify() throws Exception;

    default void run(PrintStream responses) throws IOException, InterruptedException {
        do {
            long longestNanos = 0;
            for (int remaining = COMMITS_PER_CHECK; remaining > 0; ) {
                long start = System.nanoTime();
                retry(this::commit);
                longestNanos = Math.max(longestNanos, System.nanoTime() - start);
                if (System.in.available() > 0) {
                    remaining--;
                }
            }
            retry(this::verify);
            responses.println(Duration.ofNanos(longestNanos));
        } while (System.in.read() >= 0);
    }

    private static void retry(Step step) throws InterruptedException {
        while (true) {
            Thread.sleep(PAUSE_MILLIS);
            try {
                step.run();
                return;
            } catch (Exception e) {
                System.err.println(Instant.now() + " retrying after " + e);
            }
        }
    }

    /** A request that may fail while a container is down. */
    interface Step {
        void run() throws Exception;
    }
}
