package io.tidemark.raft.rpc;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Completes a call's future with a response of the expected class, or with the failure. */
final class ReplyCallback<R> implements InvokeCallback {

    private final Class<R> expected;
    private final CompletableFuture<R> result;
    private final Executor executor;

    ReplyCallback(Class<R> expected, CompletableFuture<R> result, Executor executor) {
        this.expected = expected;
        this.result = result;
        this.executor = executor;
    }

    @Override
    public void complete(@Nullable Object reply, @Nullable Throwable error) {
        if (error != null) {
            result.completeExceptionally(error);
        } else if (expected.isInstance(reply)) {
            result.complete(expected.cast(reply));
        } else {
            result.completeExceptionally(new IllegalStateException(
                    "unexpected reply=" + reply + ", expected a " + expected.getSimpleName()));
        }
    }

    @Override
    public Executor executor() {
        return executor;
    }
}
