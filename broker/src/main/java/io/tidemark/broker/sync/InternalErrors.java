package io.tidemark.broker.sync;

import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.term.Context;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/** Reports the plug-in's internal errors, and remembers those that affect the verdict. Thread-safe. */
final class InternalErrors {
    private static final long MEMORY_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final Context context;

    /** When each hook last failed. */
    private final Map<String, Long> hooks = new ConcurrentSkipListMap<>();

    /** Whether RocketMQ has lacked a class or member at run time, which lasts until a restart. */
    volatile boolean linkFailed;

    InternalErrors(Context context) {
        this.context = context;
    }

    void report(Throwable cause) {
        if (cause instanceof LinkageError) {
            linkFailed = true;
        }
        context.notices.raise(Notice.FAILED, "error=" + cause);
        context.logger.error("internal error", cause);
    }

    /** Reports only the first of a series, because a hook can fail for each message. */
    void reportHook(String hook, Throwable cause) {
        if (hooks.put(hook, context.environment.nanos()) == null) {
            report(cause);
        }
    }

    /** Lists the hooks that have failed recently, or returns "". */
    String failedHooks() {
        hooks.values().removeIf(nanos -> context.environment.nanos() - nanos >= MEMORY_NANOS);
        return String.join(", ", hooks.keySet());
    }
}
