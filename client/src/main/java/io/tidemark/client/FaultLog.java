package io.tidemark.client;

import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs exceptions thrown by the client's own callbacks, which {@code CompletableFuture} would otherwise swallow. */
final class FaultLog {

    private static final Logger LOG = LoggerFactory.getLogger(FaultLog.class);

    private FaultLog() {}

    /** Wraps a callback so that anything it throws is logged and rethrown. */
    static <T> BiConsumer<T, Throwable> logging(BiConsumer<T, Throwable> action) {
        return (response, failure) -> {
            try {
                action.accept(response, failure);
            } catch (RuntimeException | Error e) {
                LOG.error("cannot process a response; affected requests may hang until their deadlines", e);
                throw e;
            }
        };
    }
}
