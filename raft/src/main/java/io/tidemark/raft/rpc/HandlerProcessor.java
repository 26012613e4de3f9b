package io.tidemark.raft.rpc;

import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import java.util.concurrent.Executor;

/** Adapts an {@link RpcHandler} to JRaft's processor interface. */
final class HandlerProcessor<Q, R> implements RpcProcessor<Object> {

    private final Class<Q> request;
    private final Executor executor;
    private final RpcHandler<Q, R> handler;

    HandlerProcessor(Class<Q> request, Executor executor, RpcHandler<Q, R> handler) {
        this.request = request;
        this.executor = executor;
        this.handler = handler;
    }

    @Override
    public void handleRequest(RpcContext context, Object message) {
        // The class name in the frame selected this processor, but the body may be another message, so cast it.
        handler.handle(request.cast(message), context::sendResponse);
    }

    @Override
    public String interest() {
        return request.getName();
    }

    @Override
    public Executor executor() {
        return executor;
    }
}
