package io.tidemark.raft.rpc;

import static com.alipay.remoting.InvokeContext.BOLT_CRC_SWITCH;

import com.alipay.remoting.Connection;
import com.alipay.remoting.InvokeCallback;
import com.alipay.remoting.InvokeCallbackListener;
import com.alipay.remoting.InvokeContext;
import com.alipay.remoting.InvokeFuture;
import com.alipay.remoting.RemotingCommand;
import com.alipay.remoting.exception.SerializationException;
import com.alipay.remoting.rpc.DefaultInvokeFuture;
import com.alipay.remoting.rpc.HeartbeatCommand;
import com.alipay.remoting.rpc.RpcClientRemoting;
import com.alipay.remoting.rpc.RpcCommandFactory;
import com.alipay.remoting.rpc.RpcInvokeCallbackListener;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.timeout.IdleStateEvent;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends bolt's requests, and times them out on their connection's event loop. bolt's own timer is a thread that wakes up every 10 ms
 * from its first use on, even on an idle node. Thread-safe.
 */
final class PeerCalls extends RpcClientRemoting {

    /** An idle connection is closed if its peer ignores a keep-alive for this long. */
    private static final int KEEP_ALIVE_MILLIS = 45_000;

    /** Only requests on a given connection are sent, so bolt's parser of addresses and its pool are not needed. */
    PeerCalls() {
        super(new RpcCommandFactory(), null, null);
    }

    /** Sends a request with a checksum. */
    void send(Connection connection, Object request, InvokeCallback callback, int timeoutMillis)
            throws SerializationException {
        InvokeContext checksum = new InvokeContext();
        checksum.put(BOLT_CRC_SWITCH, true);
        RemotingCommand command = toRemotingCommand(request, connection, checksum, timeoutMillis);
        write(
                connection,
                command,
                new RpcInvokeCallbackListener(connection.getUrl().getOriginUrl()),
                callback,
                timeoutMillis);
    }

    /** Replaces bolt's keep-alives on a new connection. A server closes a connection that stays idle. */
    void keepAlive(Connection connection) {
        connection.getChannel().pipeline().replace("heartbeatHandler", "keepAlive", new ChannelInboundHandlerAdapter() {
            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                if (event instanceof IdleStateEvent) {
                    write(connection, new HeartbeatCommand(), null, null, KEEP_ALIVE_MILLIS);
                } else {
                    context.fireUserEventTriggered(event);
                }
            }
        });
    }

    private void write(
            Connection connection,
            RemotingCommand request,
            @Nullable InvokeCallbackListener listener,
            @Nullable InvokeCallback callback,
            int timeoutMillis) {
        Channel channel = connection.getChannel();
        Runnable expire = request instanceof HeartbeatCommand
                ? connection::close
                : () -> fail(connection, request, commandFactory.createTimeoutResponse(connection.getRemoteAddress()));
        channel.eventLoop().execute(() -> {
            Future<?> timeout = channel.eventLoop().schedule(expire, timeoutMillis, TimeUnit.MILLISECONDS);
            byte protocol = request.getProtocolCode().getFirstByte();
            connection.addInvokeFuture(
                    new DefaultInvokeFuture(
                            request.getId(), listener, callback, protocol, commandFactory, request.getInvokeContext()) {
                        @Override
                        public void cancelTimeout() {
                            timeout.cancel(false);
                        }
                    });
            channel.writeAndFlush(request).addListener(sent -> {
                if (!sent.isSuccess()) {
                    fail(
                            connection,
                            request,
                            commandFactory.createSendFailedResponse(connection.getRemoteAddress(), sent.cause()));
                }
            });
        });
    }

    private static void fail(Connection connection, RemotingCommand request, RemotingCommand failure) {
        InvokeFuture awaited = connection.removeInvokeFuture(request.getId());
        if (awaited != null) {
            awaited.cancelTimeout();
            awaited.putResponse(failure);
            awaited.tryAsyncExecuteInvokeCallbackAbnormally();
        }
    }
}
