package io.tidemark.raft.rpc;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.PeerMessages;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends and serves {@link PeerMessages} on the Raft port. Thread-safe. */
public final class PeerChannels implements PeerMessages {

    private final RaftRpc rpc;
    private final String groupId;
    private final Supplier<List<Endpoint>> members;
    private final Map<String, Function<byte[], CompletableFuture<byte[]>>> handlers = new ConcurrentHashMap<>();

    /**
     * Creates the channels and starts to serve them.
     *
     * @param members supplies the addresses of the current members; may include this node
     *
     * @param executor runs the handlers
     */
    public PeerChannels(RaftRpc rpc, String groupId, Supplier<List<Endpoint>> members, Executor executor) {
        this.rpc = rpc;
        this.groupId = groupId;
        this.members = members;
        rpc.serve(ChannelRequest.class, ChannelReply.class, executor, this::handle);
    }

    @Override
    public void serve(String channel, Function<byte[], CompletableFuture<byte[]>> handler) {
        handlers.put(channel, handler);
    }

    private void handle(ChannelRequest request, Consumer<ChannelReply> reply) {
        var handler = handlers.get(request.channel());
        if (!request.groupId().equals(groupId)) {
            reply.accept(ChannelReply.failed("the node belongs to another cluster"));
        } else if (handler == null) {
            reply.accept(ChannelReply.failed("the node does not serve this channel"));
        } else {
            var unused = CompletableFuture.completedFuture(request.body())
                    .thenCompose(handler)
                    .thenApply(PeerChannels::requireSmall)
                    .handle((body, failure) ->
                            failure == null ? ChannelReply.of(body) : ChannelReply.failed(failure.toString()))
                    .thenAccept(reply);
        }
    }

    @Override
    public List<String> others() {
        return members.get().stream()
                .filter(member -> !member.equals(rpc.address()))
                .map(Endpoint::toString)
                .toList();
    }

    @Override
    public CompletableFuture<byte[]> ask(String member, String channel, byte[] request, Duration timeout) {
        ChannelRequest message = new ChannelRequest(groupId, channel, requireSmall(request));
        Endpoint to = members.get().stream()
                .filter(address -> address.toString().equals(member))
                .findFirst()
                .orElse(null);
        if (to == null) {
            return failed(member, channel, "the node is not a member");
        }
        if (!rpc.connected(to)) {
            return failed(member, channel, "the node is not connected");
        }

        return rpc.send(to, message, ChannelReply.class, timeout)
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(reply -> reply.failure().isEmpty()
                        ? CompletableFuture.completedFuture(reply.body())
                        : failed(member, channel, reply.failure()));
    }

    private static CompletableFuture<byte[]> failed(String member, String channel, String cause) {
        return CompletableFuture.failedFuture(
                new IOException("request on channel=" + channel + " to " + member + " failed: " + cause));
    }

    private static byte[] requireSmall(byte[] message) {
        if (message.length > BYTES_MAX) {
            throw new IllegalArgumentException("message bytes=" + message.length + ", expected at most " + BYTES_MAX);
        }
        return message;
    }
}
