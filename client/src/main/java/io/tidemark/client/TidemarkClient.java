package io.tidemark.client;

import io.netty.channel.EventLoop;
import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ReadSnapshotRequestHeader;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A client of a Tidemark cluster: commits and reads consumer offsets, and administers them.
 *
 * <pre>{@code
 * try (TidemarkClient client = TidemarkClient.builder()
 *         .servers("tm1:10921", "tm2:10931", "tm3:10941")
 *         .build()) {
 *     PositionKey key = client.key("orders", "billing", 3);
 *     long revision = client.commit(new Position(key, 1_000));
 *     OffsetAnswer answer = client.fetch(key);
 * }
 * }</pre>
 *
 * <p>Any number of threads may use one client at once, and should: concurrent commits share frames. It finds the leader
 * and goes on finding it; every request has a deadline, within which it is sent again as long as that is safe.
 *
 * <p>Each method waits, and all but {@link #forEachPosition} and {@link #copySnapshot} have a counterpart in {@code
 * Async} that does not. Those futures fail with the same {@link TidemarkException}s, and are completed one after the
 * other on a thread of the client's own. A stage that takes long there holds up other futures, but nothing else. It may
 * call the methods that wait, but not wait for another future. Cancelling a future takes nothing back.
 *
 * <p>A thread that is interrupted while it waits gets an {@link OutcomeUnknownException} for what may have been changed,
 * else an {@link UnavailableException}, and stays interrupted.
 *
 * <p><b>Order.</b> Commits of one position are applied in the order in which this client was asked for them: at most one
 * is under way at a time. One that still waits is overtaken by the next commit of just the same positions, and answered
 * with that one's revision, or failure.
 */
public final class TidemarkClient implements AutoCloseable {

    private final ClientOptions options;
    private final NetworkThread thread = new NetworkThread();
    private final AnswerThread answers;
    private final HostNames names = new HostNames();
    private final WaitingPositions waiting;
    private final EventLoop loop;
    private final CommitSender commits;
    private final RequestSender requests;
    private final Calls calls;
    private final AdmissionControl door;
    private final AtomicBoolean closed = new AtomicBoolean();

    TidemarkClient(ClientOptions options) {
        this.options = options;
        this.waiting = new WaitingPositions(options.waitingPositionsMax());
        this.answers = new AnswerThread(options.waitingPositionsMax());
        this.loop = thread.loop();
        RandomGenerator random = new SplittableRandom(new SecureRandom().nextLong());
        Connector connector = Connector.watched(
                loop, names, options.connectTimeout(), options.silenceMax(), options.tls(), options.credentials());
        Route route = new Route(options.servers(), connector, loop, random);
        this.commits = new CommitSender(options, loop, route, random);
        this.requests = new RequestSender(options, loop, route, random);
        this.calls = new Calls(options, loop, route, commits, requests);
        this.door = new AdmissionControl(waiting, answers);
    }

    /**
     * Begins to describe a client.
     *
     * <pre>{@code
     * TidemarkClient client = TidemarkClient.builder().servers("tm1:10921", "tm2:10931").build();
     * }</pre>
     */
    public static TidemarkClientBuilder builder() {
        return new TidemarkClientBuilder();
    }

    /**
     * The key of a queue of this client's broker, see {@link TidemarkClientBuilder#brokerName}.
     *
     * @throws InvalidPositionException names the first part that breaks RocketMQ's rules
     */
    public PositionKey key(String topic, String group, int queueId) {
        return PositionKey.of(options.brokerName(), topic, group, queueId);
    }

    /**
     * Commits one offset.
     *
     * <pre>{@code
     * long revision = client.commit(new Position(client.key("orders", "billing", 3), 1_000));
     * }</pre>
     *
     * @return the commit's revision; when a newer commit of the position has overtaken this one, that one's
     * @throws OutcomeUnknownException when it is not known whether it was or will be committed; after every other
     *     exception it was not and will not be
     * @throws HeldException when the position was reset by an operator and nobody has taken it over
     * @throws BusyException when too many requests waited until the deadline, in this client or in the node
     * @throws UnavailableException when there was no leader or no node until the deadline
     */
    public long commit(Position position) throws TidemarkException {
        return commitAll(List.of(position));
    }

    /** As {@link #commit}, without waiting. */
    public CompletableFuture<Long> commitAsync(Position position) {
        return commitAllAsync(List.of(position));
    }

    /**
     * Commits several offsets, of any groups and brokers: all of them in one log entry, or none.
     *
     * <pre>{@code
     * long revision = client.commitAll(List.of(
     *         new Position(client.key("orders", "billing", 0), 1_000),
     *         new Position(client.key("orders", "billing", 1), 1_200)));
     * }</pre>
     *
     * @param positions at least one, at most 65,536; of equal ones the last counts
     * @return the commit's revision; when a newer commit of just these positions has overtaken this one, that one's
     * @throws InvalidRequestException when they do not fit one log entry of 1 MiB, or a name breaks RocketMQ's rules
     * @throws TidemarkException as {@link #commit}
     */
    public long commitAll(List<Position> positions) throws TidemarkException {
        return door.await(calls.commitAll(positions));
    }

    /** As {@link #commitAll}, without waiting. */
    public CompletableFuture<Long> commitAllAsync(List<Position> positions) {
        return door.start(() -> calls.commitAll(positions));
    }

    /**
     * Commits several offsets on behalf of a person, all of them or none: the audit log of the node that takes them
     * tells of it. They are sent by themselves, in no order with other commits of this client.
     *
     * <pre>{@code
     * long revision = client.commitByOperator(List.of(new Position(client.key("orders", "billing", 0), 1_000)));
     * }</pre>
     *
     * @param positions at least one, at most 65,536
     * @throws TidemarkException as {@link #commit}
     */
    public long commitByOperator(List<Position> positions) throws TidemarkException {
        return door.await(calls.commitByOperator(positions));
    }

    /** As {@link #commitByOperator}, without waiting. */
    public CompletableFuture<Long> commitByOperatorAsync(List<Position> positions) {
        return door.start(() -> calls.commitByOperator(positions));
    }

    /**
     * Reads one position: sees every commit that was acknowledged before.
     *
     * <pre>{@code
     * long next = client.fetch(client.key("orders", "billing", 3)).offset().orElse(0L);
     * }</pre>
     *
     * @return empty when nobody has committed the position
     */
    public OffsetAnswer fetch(PositionKey key) throws TidemarkException {
        return fetch(key, ReadOptions.linearizable());
    }

    /** As {@link #fetch(PositionKey)}, as the options say. */
    public OffsetAnswer fetch(PositionKey key, ReadOptions how) throws TidemarkException {
        return door.await(calls.fetch(key, how));
    }

    /** As {@link #fetch(PositionKey)}, without waiting. */
    public CompletableFuture<OffsetAnswer> fetchAsync(PositionKey key) {
        return fetchAsync(key, ReadOptions.linearizable());
    }

    /** As {@link #fetch(PositionKey, ReadOptions)}, without waiting. */
    public CompletableFuture<OffsetAnswer> fetchAsync(PositionKey key, ReadOptions how) {
        return door.start(() -> calls.fetch(key, how));
    }

    /**
     * Reads several positions, all at the same revision.
     *
     * <pre>{@code
     * OffsetsAnswer answer = client.fetchAll(
     *         List.of(client.key("orders", "billing", 0), client.key("orders", "billing", 1)));
     * }</pre>
     *
     * @param keys at least one, at most 65,536
     */
    public OffsetsAnswer fetchAll(List<PositionKey> keys) throws TidemarkException {
        return fetchAll(keys, ReadOptions.linearizable());
    }

    /** As {@link #fetchAll(List)}, as the options say. */
    public OffsetsAnswer fetchAll(List<PositionKey> keys, ReadOptions how) throws TidemarkException {
        return door.await(calls.fetchAll(keys, how));
    }

    /** As {@link #fetchAll(List)}, without waiting. */
    public CompletableFuture<OffsetsAnswer> fetchAllAsync(List<PositionKey> keys) {
        return fetchAllAsync(keys, ReadOptions.linearizable());
    }

    /** As {@link #fetchAll(List, ReadOptions)}, without waiting. */
    public CompletableFuture<OffsetsAnswer> fetchAllAsync(List<PositionKey> keys, ReadOptions how) {
        return door.start(() -> calls.fetchAll(keys, how));
    }

    /**
     * All groups that have positions, in the order of their names. They are read in pages, each at its own revision.
     *
     * <pre>{@code
     * client.listGroups().forEach(group -> print(group.group(), group.positions()));
     * }</pre>
     */
    public List<GroupSummary> listGroups() throws TidemarkException {
        return listGroups(ReadOptions.linearizable());
    }

    /** As {@link #listGroups()}, as the options say. */
    public List<GroupSummary> listGroups(ReadOptions how) throws TidemarkException {
        return door.await(calls.listGroups(how));
    }

    /** As {@link #listGroups()}, without waiting. */
    public CompletableFuture<List<GroupSummary>> listGroupsAsync() {
        return listGroupsAsync(ReadOptions.linearizable());
    }

    /** As {@link #listGroups(ReadOptions)}, without waiting. */
    public CompletableFuture<List<GroupSummary>> listGroupsAsync(ReadOptions how) {
        return door.start(() -> calls.listGroups(how));
    }

    /**
     * All positions of a group, of every broker.
     *
     * <pre>{@code
     * client.describeGroup("billing").positions().forEach(at -> print(at.key(), at.offset(), at.held()));
     * }</pre>
     *
     * @return without positions when the group has none
     */
    public GroupDescription describeGroup(String group) throws TidemarkException {
        return describeGroup(group, ReadOptions.linearizable());
    }

    /** As {@link #describeGroup(String)}, as the options say. */
    public GroupDescription describeGroup(String group, ReadOptions how) throws TidemarkException {
        return door.await(calls.describeGroup(group, how));
    }

    /** As {@link #describeGroup(String)}, without waiting. */
    public CompletableFuture<GroupDescription> describeGroupAsync(String group) {
        return describeGroupAsync(group, ReadOptions.linearizable());
    }

    /** As {@link #describeGroup(String, ReadOptions)}, without waiting. */
    public CompletableFuture<GroupDescription> describeGroupAsync(String group, ReadOptions how) {
        return door.start(() -> calls.describeGroup(group, how));
    }

    /**
     * Hands over all positions that the cluster holds, of every group and broker, in no order that means anything. They are
     * read in pages, each at its own revision, and handed over on the calling thread.
     *
     * <pre>{@code
     * client.forEachPosition(at -> print(at.key(), at.offset()));
     * }</pre>
     *
     * @return the revision of the first page: whatever was acknowledged up to it is in what was handed over
     */
    public long forEachPosition(Consumer<GroupPosition> taker) throws TidemarkException {
        GroupPage<GroupPosition> page = door.await(calls.positionsAfter(""));
        long revision = page.header().revision();
        page.items().forEach(taker);
        while (page.header().more() && !page.items().isEmpty()) {
            String last = page.items().get(page.items().size() - 1).key().row();
            page = door.await(calls.positionsAfter(last));
            page.items().forEach(taker);
        }
        return revision;
    }

    /**
     * Sets positions, and holds them: until somebody has read one with {@link ReadOptions#takingOver}, commits to it are
     * refused, so that a consumer that still runs does not undo the reset.
     *
     * <pre>{@code
     * client.reset(List.of(new Position(client.key("orders", "billing", 3), 0)));
     * }</pre>
     *
     * @param positions at least one, at most 65,536; all of them are reset, or none
     * @throws OutcomeUnknownException when it is not known whether it was or will be done
     */
    public ChangeAnswer reset(List<Position> positions) throws TidemarkException {
        return door.await(calls.reset(positions));
    }

    /** As {@link #reset}, without waiting. */
    public CompletableFuture<ChangeAnswer> resetAsync(List<Position> positions) {
        return door.start(() -> calls.reset(positions));
    }

    /**
     * Deletes positions by group, topic or both. A consumer that still commits them makes them anew, one
     * whose queues stand still does not: stop it first.
     *
     * <pre>{@code
     * client.delete(OffsetSelection.ofGroupAndTopic("billing", "orders"));
     * }</pre>
     *
     * @throws OutcomeUnknownException when it is not known whether it was or will be done
     */
    public ChangeAnswer delete(OffsetSelection selection) throws TidemarkException {
        return door.await(calls.delete(selection));
    }

    /** As {@link #delete}, without waiting. */
    public CompletableFuture<ChangeAnswer> deleteAsync(OffsetSelection selection) {
        return door.start(() -> calls.delete(selection));
    }

    /**
     * Sets a group's positions to those of another one.
     *
     * <pre>{@code
     * client.cloneGroup(GroupClone.of("billing", "billing-canary"));
     * }</pre>
     *
     * @throws OutcomeUnknownException when it is not known whether it was or will be done
     */
    public ChangeAnswer cloneGroup(GroupClone clone) throws TidemarkException {
        return door.await(calls.cloneGroup(clone));
    }

    /** As {@link #cloneGroup}, without waiting. */
    public CompletableFuture<ChangeAnswer> cloneGroupAsync(GroupClone clone) {
        return door.start(() -> calls.cloneGroup(clone));
    }

    /**
     * Asks every server, and every leader that one of them names; one that does not answer is shown as such.
     *
     * <pre>{@code
     * String leader = client.clusterStatus().leader().map(NodeStatusBody::name).orElse("none");
     * }</pre>
     */
    public ClusterStatus clusterStatus() throws TidemarkException {
        return door.await(calls.clusterStatus());
    }

    /** As {@link #clusterStatus}, without waiting. */
    public CompletableFuture<ClusterStatus> clusterStatusAsync() {
        return door.start(calls::clusterStatus);
    }

    /**
     * Has one node write its snapshot, and with it {@code consumerOffset.json}, now.
     *
     * <pre>{@code
     * long revision = client.writeSnapshot(ServerAddress.parse("tm1:10921"), Duration.ofMinutes(1));
     * }</pre>
     *
     * @param deadline how long it may take; a large table takes longer than a commit
     * @return the revision at which it was written
     */
    public long writeSnapshot(ServerAddress node, Duration deadline) throws TidemarkException {
        return door.await(calls.writeSnapshot(node, deadline));
    }

    /** As {@link #writeSnapshot}, without waiting. */
    public CompletableFuture<Long> writeSnapshotAsync(ServerAddress node, Duration deadline) {
        return door.start(() -> calls.writeSnapshot(node, deadline));
    }

    /**
     * Copies the whole table from one node, as a {@code consumerOffset.json} of Tidemark's: all positions at one
     * revision, among them everything that was acknowledged before, by whichever node. The parts are handed over in
     * their order, on the calling thread; together they are the file, which has a checksum. After an exception some are
     * missing, and what was handed over is of no use.
     *
     * <pre>{@code
     * client.copySnapshot(ServerAddress.parse("tm2:10931"), Duration.ofMinutes(1), part -> file.write(part.content()));
     * }</pre>
     *
     * @param deadline how long one part may take; the node writes a snapshot before the first
     * @return the revision up to which the copy has everything
     * @throws UnavailableException when the node does not answer, or knows of no leader
     * @throws RefusedException when the node cannot write a snapshot now, or has forgotten the one that is copied
     */
    public <E extends Exception> long copySnapshot(ServerAddress node, Duration deadline, SnapshotPart.Taker<E> taker)
            throws TidemarkException, E {
        SnapshotPart part = door.await(calls.readSnapshot(node, ReadSnapshotRequestHeader.FIRST, deadline));
        taker.take(part);
        while (part.end() < part.fileBytes()) {
            ReadSnapshotRequestHeader next = new ReadSnapshotRequestHeader(part.revision(), part.end());
            part = door.await(calls.readSnapshot(node, next, deadline));
            taker.take(part);
        }
        return part.revision();
    }

    /**
     * Ends the client; best by try-with-resources. Lets no request in any more, waits until those before are answered, at
     * most as long as the client's deadline, fails what is left, and disconnects. An interrupt ends the waiting. Closing
     * again does nothing.
     */
    @Override
    public void close() {
        waiting.close();
        waiting.awaitNone(System.nanoTime() + options.deadline().toNanos());
        if (closed.compareAndSet(false, true)) {
            loop.submit(() -> {
                        commits.failAll("the client was closed");
                        requests.failAll("the client was closed");
                    })
                    .awaitUninterruptibly();
            thread.close();
            names.close();
            answers.close();
        }
    }
}
