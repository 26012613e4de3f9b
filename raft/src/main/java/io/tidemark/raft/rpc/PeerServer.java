package io.tidemark.raft.rpc;

import com.alipay.remoting.AsyncContext;
import com.alipay.remoting.BizContext;
import com.alipay.remoting.ExtendedNettyChannelHandler;
import com.alipay.remoting.config.BoltServerOption;
import com.alipay.remoting.rpc.RpcServer;
import com.alipay.remoting.rpc.protocol.AsyncUserProcessor;
import com.alipay.remoting.rpc.protocol.UserProcessor;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * bolt's server, which hands over every request that came on a connection where it is admitted; a connection on which it is
 * not ends.
 *
 * <p>By itself bolt drops a request unseen that has waited longer than its sender does, and tells that by the wall clock: when
 * this is set forward, whatever waits at that moment is lost, and all that the same node sent after it waits in vain for its turn.
 */
final class PeerServer extends RpcServer {

    private final Admission admission;
    private final PeerConnectionLimit connections = new PeerConnectionLimit();

    /** Decides who may ask what. Any thread. */
    @FunctionalInterface
    interface Admission {

        /**
         * Whether a request is served.
         *
         * @param request the class of what is asked
         */
        boolean admits(Channel connection, String request);
    }

    /** @param tls null for none */
    PeerServer(String host, int port, @Nullable PeerTls tls, Admission admission) {
        super(host, port, true);
        this.admission = admission;
        option(BoltServerOption.EXTENDED_NETTY_CHANNEL_HANDLER, new ExtendedNettyChannelHandler() {
            @Override
            public List<ChannelHandler> frontChannelHandlers() {
                return List.of(new Accepting(tls), new PeerProtocolGate());
            }

            @Override
            public List<ChannelHandler> backChannelHandlers() {
                return List.of();
            }
        });
    }

    /** Counts an accepted connection, and starts TLS on it. */
    private final class Accepting extends ChannelInitializer<Channel> {

        private final @Nullable PeerTls tls;

        Accepting(@Nullable PeerTls tls) {
            this.tls = tls;
        }

        @Override
        protected void initChannel(Channel channel) {
            connections.accepted(channel);
            if (tls != null) {
                tls.accept(channel);
            }
        }
    }

    @Override
    public void registerUserProcessor(UserProcessor<?> processor) {
        super.registerUserProcessor(new Admitting(processor));
    }

    /** The same processor, as far as JRaft's server makes any use of one. */
    private final class Admitting extends AsyncUserProcessor<Object> {

        private final UserProcessor<Object> processor;

        @SuppressWarnings("unchecked") // bolt hands it what its interest names, as it would without this one
        Admitting(UserProcessor<?> processor) {
            this.processor = (UserProcessor<Object>) processor;
        }

        @Override
        public boolean timeoutDiscard() {
            return false;
        }

        @Override
        public void handleRequest(BizContext context, AsyncContext answer, Object request) {
            Channel channel = context.getConnection().getChannel();
            if (admission.admits(channel, interest())) {
                if (!(request instanceof HelloRequest)) { // nodes that are not members may send it too
                    connections.served(channel);
                }
                processor.handleRequest(context, answer, request);
            } else {
                context.getConnection().close();
            }
        }

        @Override
        public String interest() {
            return processor.interest();
        }

        @Override
        public Executor getExecutor() {
            return processor.getExecutor();
        }

        @Override
        public ExecutorSelector getExecutorSelector() {
            return processor.getExecutorSelector();
        }
    }
}
