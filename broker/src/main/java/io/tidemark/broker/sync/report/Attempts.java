package io.tidemark.broker.sync.report;

import io.tidemark.broker.sync.port.PluginLog;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Confines an exception from RocketMQ's code to the call that has thrown it. The call is repeated at once, so no consumer can move in
 * between, and each exception is reported. A call must be safe to repeat. Thread-safe.
 */
public final class Attempts {
    private static final int ATTEMPTS_MAX = 3;

    private volatile BiConsumer<String, Throwable> failures;

    public Attempts(PluginLog logger) {
        failures = (work, cause) -> logger.error("internal error in " + work, cause);
    }

    /** Passes each further exception to a listener, with the name of its work. */
    public void reportTo(BiConsumer<String, Throwable> listener) {
        failures = listener;
    }

    /** Returns whether the call has completed. */
    public boolean run(String work, Runnable call) {
        return get(
                work,
                () -> {
                    call.run();
                    return true;
                },
                false);
    }

    /** Returns the call's result, or {@code otherwise} if each attempt has thrown. */
    public <T> T get(String work, Supplier<T> call, T otherwise) {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            try {
                return call.get();
            } catch (RuntimeException | Error e) {
                failures.accept(work, e);
            }
        }
        return otherwise;
    }
}
