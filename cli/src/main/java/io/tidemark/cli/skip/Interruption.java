package io.tidemark.cli.skip;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Delays the end of the process after Ctrl-C or SIGTERM until it is closed, so that a command can record its progress. Thread-safe. */
final class Interruption implements AutoCloseable {

    private static final long WAIT_SECONDS_MAX = 15;

    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private volatile boolean isRequested;

    Interruption() {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            isRequested = true;
            closed.completeOnTimeout(false, WAIT_SECONDS_MAX, TimeUnit.SECONDS).join();
        }));
    }

    boolean isRequested() {
        return isRequested;
    }

    @Override
    public void close() {
        closed.complete(true);
    }
}
