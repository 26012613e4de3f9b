package io.tidemark.client;

import io.netty.channel.socket.nio.NioSocketChannel;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.FormatLevelsBody;
import io.tidemark.core.protocol.NodeStatusBody;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * A blocking connection to one node. Each method waits for its response up to the connection's timeout. Thread-safe. A
 * broken connection does not reconnect: open a new one.
 *
 * <p>Applications should use {@link TidemarkClient}, which finds the leader, reconnects and batches. This class is for
 * tools that must know which node responds.
 *
 * <p>Every node accepts all offset requests. Only the leader accepts membership changes and leadership transfers, see
 * {@link NodeStatusBody#leaderClient}.
 */
public final class TidemarkConnection implements AutoCloseable {

    private final ServerAddress address;
    private final Duration timeout;
    private final NetworkThread thread;
    private final RemotingChannel channel;
    private final AuthorHeader author;

    private TidemarkConnection(
            ServerAddress address,
            Duration timeout,
            NetworkThread thread,
            RemotingChannel channel,
            AuthorHeader author) {
        this.author = author;
        this.address = address;
        this.timeout = timeout;
        this.thread = thread;
        this.channel = channel;
    }

    /**
     * Connects to a node.
     *
     * @param timeout the timeout for connecting, and later for each response. A node responds within 3 s even when it
     *     is unavailable, so a shorter timeout turns definite errors into {@link OutcomeUnknownException}
     * @throws UnavailableException if the connection cannot be opened
     */
    public static TidemarkConnection open(ServerAddress address, Duration timeout) throws UnavailableException {
        return open(address, timeout, Optional.empty(), Optional.empty());
    }

    /**
     * Connects to a node with TLS; otherwise as {@link #open(ServerAddress, Duration)}.
     *
     * @throws IllegalArgumentException if a TLS file is unusable; the message names the file and the problem
     */
    public static TidemarkConnection open(ServerAddress address, Duration timeout, TlsOptions tls)
            throws UnavailableException {
        return open(address, timeout, Optional.of(tls), Optional.empty());
    }

    /**
     * Connects to a node with optional TLS and optional request signing; otherwise as
     * {@link #open(ServerAddress, Duration)}.
     *
     * @throws IllegalArgumentException if a TLS file is unusable; the message names the file and the problem
     */
    public static TidemarkConnection open(
            ServerAddress address, Duration timeout, Optional<TlsOptions> tls, Optional<Credentials> credentials)
            throws UnavailableException {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("timeout=" + timeout + ", expected more than 0");
        }
        ClientTls loaded = tls.map(ClientTls::load).orElse(null);
        NetworkThread thread = new NetworkThread();
        try (HostNames names = new HostNames()) {
            RemotingChannel channel = Connector.plain(thread.loop(), names, timeout, loaded, credentials.orElse(null))
                    .connect(address)
                    .join();
            return new TidemarkConnection(address, timeout, thread, channel, AuthorHeader.NONE);
        } catch (CompletionException e) {
            thread.close();
            if (e.getCause() instanceof UnavailableException unavailable) {
                throw new UnavailableException(String.valueOf(unavailable.getMessage()), unavailable);
            }
            throw e;
        }
    }

    /**
     * Commits one offset.
     *
     * @return the commit's revision
     * @throws OutcomeUnknownException if the commit may have been applied or may still be; after any other exception it
     *     was not and will not be
     */
    public long commit(Position position) throws TidemarkException {
        return ask(Request.commit(position), NodeResponse::revision);
    }

    /**
     * Commits several offsets of any groups and brokers atomically. For a duplicate position, the last offset wins.
     *
     * @param positions at least one
     * @return the commit's revision
     * @throws OutcomeUnknownException as {@link #commit(Position)}
     */
    public long commit(List<Position> positions) throws TidemarkException {
        return ask(Request.commit(positions), NodeResponse::revision);
    }

    /** Reads one position. */
    public OffsetAnswer query(PositionKey key, Consistency consistency) throws TidemarkException {
        return ask(Request.query(key, consistency), NodeResponse::offset);
    }

    /**
     * Reads several positions, all at the same revision.
     *
     * @param keys at least one
     */
    public OffsetsAnswer query(List<PositionKey> keys, Consistency consistency) throws TidemarkException {
        return ask(Request.query(keys, consistency, false, false), response -> response.offsets(keys.size()));
    }

    /** Returns the node's view of itself and its cluster. Works without a leader. */
    public NodeStatusBody status() throws TidemarkException {
        return ask(Request.status(), NodeResponse::status);
    }

    /**
     * Returns a view of this connection that sends a reason with membership changes, leadership transfers and upgrades,
     * for the node's audit log. Closing the view closes this connection.
     *
     * @throws IllegalArgumentException if the reason has more than 256 characters
     */
    public TidemarkConnection withReason(String reason) {
        return new TidemarkConnection(address, timeout, thread, channel, Operation.author(reason, 0));
    }

    /**
     * Adds a running node that is waiting to join, as a learner.
     *
     * @param node its name, as in its own settings
     * @param raft its Raft address, as in its own settings
     * @throws RefusedException if the name or address is in use, or a different node runs at the address
     * @throws UnavailableException when this node is not the leader
     */
    public StepAnswer addMember(String node, ServerAddress raft) throws TidemarkException {
        return step(Request.addMember(node, raft));
    }

    /**
     * Runs the next step of changing a member's Raft address. Repeat the call until the result is done.
     *
     * @param raft the new address, at which the node must be running
     * @throws RefusedException if the node is not a member, or a node still runs at its old address
     * @throws UnavailableException when this node is not the leader
     */
    public StepAnswer updateMember(String node, ServerAddress raft) throws TidemarkException {
        return step(Request.updateMember(node, raft));
    }

    /**
     * Runs the next step of promoting a learner to voter. Repeat the call until the result is done.
     *
     * @param node its name or Raft address
     * @throws RefusedException if the node is not a member or has not caught up
     * @throws UnavailableException when this node is not the leader
     */
    public StepAnswer promoteMember(String node) throws TidemarkException {
        return step(Request.promoteMember(node));
    }

    /**
     * Runs the next step of removing a voter or learner. Repeat the call until the result is done.
     *
     * @param node its name or Raft address
     * @throws RefusedException if the node is unknown, or the remaining voters would not form a quorum
     * @throws UnavailableException when this node is not the leader
     */
    public StepAnswer removeMember(String node) throws TidemarkException {
        return step(Request.removeMember(node));
    }

    /**
     * Runs the next step of restoring a member that lost its disk. Repeat the call until the result is done.
     *
     * @throws RefusedException if the cluster's current state does not allow it
     * @throws UnavailableException when this node is not the leader
     */
    public StepAnswer replaceMember(String node) throws TidemarkException {
        return step(Request.replaceMember(node));
    }

    /**
     * Transfers leadership.
     *
     * @param node the new leader, or empty to let the leader choose
     * @throws RefusedException if the cluster's current state does not allow it
     * @throws UnavailableException when this node is not the leader
     */
    public StepAnswer transferLeadership(Optional<String> node) throws TidemarkException {
        return step(Request.transferLeadership(node.orElse("")));
    }

    /**
     * Returns the cluster's format level and the highest level that each member supports.
     *
     * @return never empty
     */
    public Optional<FormatLevelsBody> formatLevels() throws TidemarkException {
        return ask(Request.formatLevels(), response -> Optional.of(response.formatLevels()));
    }

    /**
     * Raises the cluster's format level to the highest that this node supports. A node of this release does that itself when
     * it starts. The request is safe to repeat.
     *
     * @throws RefusedException if the node runs 0.8.0, and a member is down
     * @throws UnavailableException if this node is not the leader
     */
    public StepAnswer upgradeCluster() throws TidemarkException {
        return step(Request.upgradeCluster());
    }

    /**
     * Requests the bootstrap of a new cluster from nodes that wait with {@code waitWhenEmpty=true}. Any member serves the
     * request. Repeat the call every second or sooner until the result is done, which means that a cluster exists.
     *
     * @throws RefusedException if this node does not wait for the request, or holds unusable data
     */
    public StepAnswer formCluster() throws TidemarkException {
        return step(Request.formCluster());
    }

    /** Initializes Netty's classes, which the first connection of a process would otherwise do. Opens no connection. */
    public static void prepare() {
        new NetworkThread().close();
        new NioSocketChannel().unsafe().closeForcibly();
    }

    @Override
    public void close() {
        channel.close();
        thread.close();
    }

    private StepAnswer step(Request request) throws TidemarkException {
        return ask(request.by(author), NodeResponse::step);
    }

    <T> T ask(Request request, NodeResponse.Reader<T> reader) throws TidemarkException {
        return new NodeResponse(request, channel.exchange(request, timeout), address).readBy(reader);
    }
}
