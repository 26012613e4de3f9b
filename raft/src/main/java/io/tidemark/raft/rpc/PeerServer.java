package io.tidemark.raft.rpc;

import com.alipay.remoting.AsyncContext;
import com.alipay.remoting.BizContext;
import com.alipay.remoting.ExtendedNettyChannelHandler;
import com.alipay.remoting.config.BoltServerOption;
import com.alipay.remoting.rpc.RpcServer;
import com.alipay.remoting.rpc.protocol.AsyncUserProcessor;
import com.alipay.remoting.rpc.protocol.UserProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.ChannelGroupFuture;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * bolt's server with admission control. It closes a connection that sends an unauthorized request, and never discards
 * an admitted request.
 *
 * <p>By default, bolt silently drops a request that has waited longer than its sender's timeout, measured by the wall
 * clock. A forward clock step would drop all waiting requests, and later requests from the same node would wait for
 * them forever.
 */
final class PeerServer extends RpcServer {

    private static final AttributeKey<LeaderConnection.Link> LINK = AttributeKey.valueOf(PeerServer.class, "link");

    private final Admission admission;
    private final ElectionTimeout electionTimeout;
    private final LeaderConnection leaderConnection = new LeaderConnection();
    private final PeerConnectionLimit connections = new PeerConnectionLimit();

    /** The accepted connections. Once closed, this group also closes each connection that is added later. */
    private final ChannelGroup accepted = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE, true);

    private volatile BooleanSupplier leading = () -> false;

    /** Authorizes requests. Thread-safe. */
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
    PeerServer(String host, int port, @Nullable PeerTls tls, Admission admission, ElectionTimeout electionTimeout) {
        super(host, port, true);
        this.admission = admission;
        this.electionTimeout = electionTimeout;
        option(BoltServerOption.EXTENDED_NETTY_CHANNEL_HANDLER, new ExtendedNettyChannelHandler() {
            @Override
            public List<ChannelHandler> frontChannelHandlers() {
                return List.of(new Accepting(tls), new PeerProtocolGate(), new PeerFrameCheck(System::nanoTime));
            }

            @Override
            public List<ChannelHandler> backChannelHandlers() {
                return List.of();
            }
        });
    }

    LeaderConnection leaderConnection() {
        return leaderConnection;
    }

    /**
     * Rejects pre-votes while this node leads; the check must not block. JRaft's leader dates its own lease by the follower
     * that has been silent longest, and grants pre-votes when that lease is over. So a follower that has just missed its
     * heartbeats could depose a leader that still has a majority. A leader without one steps down by itself.
     */
    void rejectPreVotesWhile(BooleanSupplier isLeading) {
        leading = isLeading;
    }

    /** Returns the link of a connection that has brought a leader's request. */
    private LeaderConnection.Link linkOf(Channel channel) {
        LeaderConnection.Link known = channel.attr(LINK).get();
        if (known != null) {
            return known;
        }
        LeaderConnection.Link link = new LeaderConnection.Link();
        channel.attr(LINK).set(link);
        channel.closeFuture().addListener(done -> leaderConnection.ended(link));
        return link;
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
            accepted.add(channel);
        }
    }

    /**
     * Closes all connections, including those that are still being accepted. bolt closes the port in the background,
     * and leaves such connections open. A leader would keep sending its snapshot to this stopped server, even after a
     * new server in this JVM has opened the port.
     */
    @Override
    protected boolean doStop() {
        ChannelGroupFuture unused = accepted.close();
        return super.doStop();
    }

    @Override
    public void registerUserProcessor(UserProcessor<?> processor) {
        super.registerUserProcessor(new Admitting(processor));
    }

    /** Wraps a processor with the admission check. Delegates only the methods that JRaft's server uses. */
    private final class Admitting extends AsyncUserProcessor<Object> {

        private final UserProcessor<Object> processor;

        @SuppressWarnings("unchecked") // bolt passes only requests of the class that interest() names
        Admitting(UserProcessor<?> processor) {
            this.processor = (UserProcessor<Object>) processor;
        }

        @Override
        public boolean timeoutDiscard() {
            return false;
        }

        @Override
        public void handleRequest(BizContext context, AsyncContext responder, Object request) {
            Channel channel = context.getConnection().getChannel();
            if (admission.admits(channel, interest())) {
                if (!(request instanceof HelloRequest)) { // nodes that are not members may send it too
                    connections.served(channel);
                }
                if (request instanceof AppendEntriesRequest append) {
                    electionTimeout.leaderSent(append.getGroupId(), append.getTerm(), channel::isActive);
                    leaderConnection.received(append.getGroupId(), append.getTerm(), linkOf(channel));
                }
                if (request instanceof RequestVoteRequest vote && vote.getPreVote() && leading.getAsBoolean()) {
                    // The sender's present term, which changes nothing there.
                    responder.sendResponse(RequestVoteResponse.newBuilder()
                            .setTerm(vote.getTerm() - 1)
                            .setGranted(false)
                            .build());
                } else {
                    processor.handleRequest(context, responder, request);
                }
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
        public @Nullable ExecutorSelector getExecutorSelector() {
            ExecutorSelector selector = processor.getExecutorSelector();
            if (selector == null || !interest().equals(AppendEntriesRequest.class.getName())) {
                return selector;
            }
            return (requestClass, header) -> {
                Executor executor = selector.select(requestClass, header);
                leaderConnection.dispatchedTo(executor);
                return executor;
            };
        }
    }
}
