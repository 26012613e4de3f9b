package io.tidemark.broker.sync.report;

import io.tidemark.broker.sync.port.PluginLog;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Keeps the plug-in's errors from the threads of RocketMQ that call its hooks. Such a thread could die, or retry forever. Thread-safe. */
public final class HookGuard {
    private volatile BiConsumer<String, Throwable> failures;

    public HookGuard(PluginLog logger) {
        failures = (hook, cause) -> logger.error("internal error in " + hook, cause);
    }

    /** Passes each further error to a listener, with the name of its hook. */
    public void reportTo(BiConsumer<String, Throwable> listener) {
        failures = listener;
    }

    public void run(String hook, Runnable work) {
        holds(hook, () -> {
            work.run();
            return true;
        });
    }

    /** Evaluates a condition, which is false after an error. */
    public boolean holds(String hook, BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (RuntimeException | Error e) {
            failures.accept(hook, e);
            return false;
        }
    }
}
