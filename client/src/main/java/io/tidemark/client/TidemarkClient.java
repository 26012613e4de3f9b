package io.tidemark.client;

import io.netty.channel.EventLoop;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.ReadSnapshotRequestHeader;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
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
 *         .servers("tm1:10911", "tm2:10911", "tm3:10911")
 *         .build()) {
 *     PositionKey key = client.key("orders", "billing", 3);
 *     long revision = client.commit(new Position(key, 1_000));
 *     OffsetAnswer answer = client.fetch(key);
 * }
 * }</pre>
 *
 * <p>Thread-safe. Share one client between threads, because concurrent commits are batched into shared frames. The
 * client finds the leader and follows leader changes. Every request has a deadline, and is retried until then as long
 * as that is safe.
 *
 * <p>The plain methods block. All except {@link #forEachPosition}, {@link #copySnapshot} and {@link #watch} have a non-blocking
 * {@code Async} variant, whose future fails with the same {@link TidemarkException}s. One client thread completes these
 * futures in order, so a slow callback delays other futures, but nothing else. A callback may call the blocking
 * methods, but must not wait for another future. Cancelling a future does not cancel its request.
 *
 * <p>A blocked thread that is interrupted gets an {@link OutcomeUnknownException} if the request may have changed
 * something, and an {@link UnavailableException} otherwise. Its interrupt flag stays set.
 *
 * <p><b>Order.</b> Commits of one position are applied in the order of the calls on this client, and at most one is in
 * flight at a time. A commit that has not been sent yet is coalesced with the next commit of exactly the same
 * positions: only the newer offsets are sent, and both calls get the same revision or failure.
 */
public final class TidemarkClient implements AutoCloseable {

    private final ClientOptions options;
    private final NetworkThread thread = new NetworkThread();
    private final ResponseThread responseThread;
    private final HostNames names;
    private final WaitingPositions waiting;
    private final EventLoop loop;
    private final CommitSender commits;
    private final RequestSender requests;
    private final Calls calls;
    private final AdmissionControl admission;
    private final GroupClaims claims;
    private final AtomicBoolean closed = new AtomicBoolean();

    TidemarkClient(ClientOptions options, HostNames names) {
        this.names = names;
        this.options = options;
        this.waiting = new WaitingPositions(options.waitingPositionsMax());
        this.responseThread = new ResponseThread(options.waitingPositionsMax());
        this.loop = thread.loop();
        RandomGenerator random = new SplittableRandom(new SecureRandom().nextLong());
        Connector connector = Connector.watched(
                loop, names, options.connectTimeout(), options.silenceMax(), options.tls(), options.credentials());
        Route route = new Route(options.servers(), connector, loop, random);
        this.requests = new RequestSender(options, loop, route, random);
        TakeOvers takeOvers = new TakeOvers(requests);
        this.commits = new CommitSender(options, loop, route, takeOvers, random);
        this.calls = new Calls(options, loop, route, commits, requests, takeOvers);
        this.admission = new AdmissionControl(waiting, responseThread);
        this.claims = new GroupClaims(options, requests, takeOvers, admission);
    }

    /**
     * Returns a builder for a client.
     *
     * <pre>{@code
     * TidemarkClient client = TidemarkClient.builder().servers("tm1:10911", "tm2:10911").build();
     * }</pre>
     */
    public static TidemarkClientBuilder builder() {
        return new TidemarkClientBuilder();
    }

    /**
     * Returns the key of a queue on this client's broker, see {@link TidemarkClientBuilder#brokerName}.
     *
     * @throws InvalidPositionException if a part breaks RocketMQ's rules; the message names the first such part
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
     * @return the commit's revision, or that of the newer commit with which it was coalesced
     * @throws OutcomeUnknownException if the commit may have been applied or may still be; after any other exception it
     *     was not and will not be
     * @throws HeldException if an operator has reset the position and this client has not read it since with
     *     {@link ReadOptions#takingOver}
     * @throws BusyException if this client or the node stayed overloaded until the deadline
     * @throws UnavailableException if no leader or no node was reachable before the deadline
     */
    public long commit(Position position) throws TidemarkException {
        return commitAll(List.of(position));
    }

    /** As {@link #commit}, without blocking. */
    public CompletableFuture<Long> commitAsync(Position position) {
        return commitAllAsync(List.of(position));
    }

    /**
     * Commits several offsets atomically, in one log entry. They may belong to any groups and brokers.
     *
     * <pre>{@code
     * long revision = client.commitAll(List.of(
     *         new Position(client.key("orders", "billing", 0), 1_000),
     *         new Position(client.key("orders", "billing", 1), 1_200)));
     * }</pre>
     *
     * @param positions 1 to 65,536 positions; for a duplicate, the last offset wins
     * @return the commit's revision, or that of the newer commit with which it was coalesced
     * @throws InvalidRequestException when they do not fit one log entry of 1 MiB, or a name breaks RocketMQ's rules
     * @throws TidemarkException as {@link #commit}
     */
    public long commitAll(List<Position> positions) throws TidemarkException {
        return admission.await(calls.commitAll(positions));
    }

    /** As {@link #commitAll}, without blocking. */
    public CompletableFuture<Long> commitAllAsync(List<Position> positions) {
        return admission.start(() -> calls.commitAll(positions));
    }

    /**
     * Commits offsets atomically if every position meets its condition when the cluster applies the commit. It keeps its
     * order among this client's commits, but is never batched, coalesced or resent after an unknown outcome.
     *
     * @return the commit's revision
     * @throws ConditionFailedException if a position does not meet its condition
     * @throws TidemarkException as {@link #commitAll}
     */
    public long commitIf(List<ConditionalOffset> offsets) throws TidemarkException {
        return admission.await(calls.commitIf(offsets));
    }

    /** As {@link #commitIf}, without blocking. */
    public CompletableFuture<Long> commitIfAsync(List<ConditionalOffset> offsets) {
        return admission.start(() -> calls.commitIf(offsets));
    }

    /**
     * Claims a group, or a part of it, and fences the previous owner. Read the offsets to resume from afterwards.
     *
     * @param scope "" or the application's name for a part, such as a queue; each scope has an independent claim
     * @param owner a name for this process. Scope and owner have at most 255 printable ASCII characters
     * @throws FencedException if another owner claimed the scope at the same moment
     */
    public ClaimedGroup claim(String group, String scope, String owner) throws TidemarkException {
        return admission.await(claims.claim(group, scope, owner, calls.randomId()));
    }

    /** As {@link #claim}, without blocking. */
    public CompletableFuture<ClaimedGroup> claimAsync(String group, String scope, String owner) {
        return admission.start(() -> claims.claim(group, scope, owner, calls.randomId()));
    }

    /**
     * Commits several offsets atomically on behalf of an operator. The positions are then held, as after a {@link #reset}.
     * The receiving node records the commit in its audit log. The commit is not batched, and is not ordered with this client's other commits.
     *
     * <pre>{@code
     * long revision = client.commitByOperator(List.of(new Position(client.key("orders", "billing", 0), 1_000)));
     * }</pre>
     *
     * @param positions at least one, at most 65,536
     * @throws TidemarkException as {@link #commit}
     */
    public long commitByOperator(List<Position> positions) throws TidemarkException {
        return admission.await(calls.commitByOperator(positions, AuthorHeader.NONE));
    }

    /** As {@link #commitByOperator}, without blocking. */
    public CompletableFuture<Long> commitByOperatorAsync(List<Position> positions) {
        return admission.start(() -> calls.commitByOperator(positions, AuthorHeader.NONE));
    }

    /**
     * Reads one position. The read sees every commit that was acknowledged before it began.
     *
     * <pre>{@code
     * long next = client.fetch(client.key("orders", "billing", 3)).offset().orElse(0L);
     * }</pre>
     *
     * @return a result whose offset is empty if the position does not exist
     */
    public OffsetAnswer fetch(PositionKey key) throws TidemarkException {
        return fetch(key, ReadOptions.linearizable());
    }

    /** As {@link #fetch(PositionKey)}, with the given options. */
    public OffsetAnswer fetch(PositionKey key, ReadOptions how) throws TidemarkException {
        return admission.await(calls.fetch(key, how));
    }

    /** As {@link #fetch(PositionKey)}, without blocking. */
    public CompletableFuture<OffsetAnswer> fetchAsync(PositionKey key) {
        return fetchAsync(key, ReadOptions.linearizable());
    }

    /** As {@link #fetch(PositionKey, ReadOptions)}, without blocking. */
    public CompletableFuture<OffsetAnswer> fetchAsync(PositionKey key, ReadOptions how) {
        return admission.start(() -> calls.fetch(key, how));
    }

    /** As {@link #fetch(PositionKey, ReadOptions)}, and also returns when the position last moved. */
    public TimedOffset fetchTimed(PositionKey key, ReadOptions how) throws TidemarkException {
        return admission.await(calls.fetchTimed(key, how));
    }

    /** As {@link #fetchTimed}, without blocking. */
    public CompletableFuture<TimedOffset> fetchTimedAsync(PositionKey key, ReadOptions how) {
        return admission.start(() -> calls.fetchTimed(key, how));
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

    /** As {@link #fetchAll(List)}, with the given options. */
    public OffsetsAnswer fetchAll(List<PositionKey> keys, ReadOptions how) throws TidemarkException {
        return admission.await(calls.fetchAll(keys, how));
    }

    /** As {@link #fetchAll(List)}, without blocking. */
    public CompletableFuture<OffsetsAnswer> fetchAllAsync(List<PositionKey> keys) {
        return fetchAllAsync(keys, ReadOptions.linearizable());
    }

    /** As {@link #fetchAll(List, ReadOptions)}, without blocking. */
    public CompletableFuture<OffsetsAnswer> fetchAllAsync(List<PositionKey> keys, ReadOptions how) {
        return admission.start(() -> calls.fetchAll(keys, how));
    }

    /**
     * Lists all groups that have positions, ordered by name. They are read in pages, each at its own revision.
     *
     * <pre>{@code
     * client.listGroups().forEach(group -> print(group.group(), group.positions()));
     * }</pre>
     */
    public List<GroupSummary> listGroups() throws TidemarkException {
        return listGroups(ReadOptions.linearizable());
    }

    /** As {@link #listGroups()}, with the given options. */
    public List<GroupSummary> listGroups(ReadOptions how) throws TidemarkException {
        return admission.await(calls.listGroups(how));
    }

    /** As {@link #listGroups()}, without blocking. */
    public CompletableFuture<List<GroupSummary>> listGroupsAsync() {
        return listGroupsAsync(ReadOptions.linearizable());
    }

    /** As {@link #listGroups(ReadOptions)}, without blocking. */
    public CompletableFuture<List<GroupSummary>> listGroupsAsync(ReadOptions how) {
        return admission.start(() -> calls.listGroups(how));
    }

    /**
     * Reads all positions of a group, on every broker.
     *
     * <pre>{@code
     * client.describeGroup("billing").positions().forEach(at -> print(at.key(), at.offset(), at.held()));
     * }</pre>
     *
     * @return a description without positions if the group has none
     */
    public GroupDescription describeGroup(String group) throws TidemarkException {
        return describeGroup(group, ReadOptions.linearizable());
    }

    /** As {@link #describeGroup(String)}, with the given options. */
    public GroupDescription describeGroup(String group, ReadOptions how) throws TidemarkException {
        return admission.await(calls.describeGroup(group, how));
    }

    /** As {@link #describeGroup(String)}, without blocking. */
    public CompletableFuture<GroupDescription> describeGroupAsync(String group) {
        return describeGroupAsync(group, ReadOptions.linearizable());
    }

    /** As {@link #describeGroup(String, ReadOptions)}, without blocking. */
    public CompletableFuture<GroupDescription> describeGroupAsync(String group, ReadOptions how) {
        return admission.start(() -> calls.describeGroup(group, how));
    }

    /**
     * Passes every position in the cluster to a consumer, on the calling thread and in no defined order. The positions
     * are read in pages, each at its own revision.
     *
     * <pre>{@code
     * client.forEachPosition(at -> print(at.key(), at.offset()));
     * }</pre>
     *
     * @return the revision of the first page; the positions reflect every commit up to it
     */
    public long forEachPosition(Consumer<GroupPosition> taker) throws TidemarkException {
        GroupPage<GroupPosition> page = admission.await(calls.positionsAfter(""));
        long revision = page.header().revision();
        page.items().forEach(taker);
        while (page.header().more() && !page.items().isEmpty()) {
            String last = page.items().get(page.items().size() - 1).key().row();
            page = admission.await(calls.positionsAfter(last));
            page.items().forEach(taker);
        }
        return revision;
    }

    /**
     * Sets positions and holds them. Commits to a held position are rejected, so that a running consumer cannot undo
     * the reset. The hold ends with the commit of a client that has read the position with {@link ReadOptions#takingOver}.
     *
     * <pre>{@code
     * client.reset(List.of(new Position(PositionKey.of("broker-a", "orders", "billing", 3), 0)));
     * }</pre>
     *
     * @param positions at least one, at most 65,536; all of them are reset, or none
     * @throws RefusedException if brokers have the broker plug-in, and lack a position's broker, topic or queue
     * @throws OutcomeUnknownException if the change may have been applied or may still be
     */
    public ChangeAnswer reset(List<Position> positions) throws TidemarkException {
        return admission.await(calls.reset(positions, AuthorHeader.NONE));
    }

    /** As {@link #reset}, without blocking. */
    public CompletableFuture<ChangeAnswer> resetAsync(List<Position> positions) {
        return admission.start(() -> calls.reset(positions, AuthorHeader.NONE));
    }

    /**
     * Deletes positions by group, topic or both. Stop the consumers first: a consumer that still commits re-creates its
     * positions, but one with idle queues does not.
     *
     * <pre>{@code
     * client.delete(OffsetSelection.ofGroupAndTopic("billing", "orders"));
     * }</pre>
     *
     * @throws OutcomeUnknownException if the change may have been applied or may still be
     */
    public ChangeAnswer delete(OffsetSelection selection) throws TidemarkException {
        return admission.await(calls.delete(selection, AuthorHeader.NONE));
    }

    /** As {@link #delete}, without blocking. */
    public CompletableFuture<ChangeAnswer> deleteAsync(OffsetSelection selection) {
        return admission.start(() -> calls.delete(selection, AuthorHeader.NONE));
    }

    /**
     * Copies one group's positions to another group.
     *
     * <pre>{@code
     * client.cloneGroup(GroupClone.of("billing", "billing-canary"));
     * }</pre>
     *
     * @throws OutcomeUnknownException if the change may have been applied or may still be
     */
    public ChangeAnswer cloneGroup(GroupClone clone) throws TidemarkException {
        return admission.await(calls.cloneGroup(clone, AuthorHeader.NONE));
    }

    /** As {@link #cloneGroup}, without blocking. */
    public CompletableFuture<ChangeAnswer> cloneGroupAsync(GroupClone clone) {
        return admission.start(() -> calls.cloneGroup(clone, AuthorHeader.NONE));
    }

    /**
     * Begins an operator's change that the history records with a reason. Sends nothing yet.
     *
     * @param reason any text of up to 256 characters, or ""
     * @throws IllegalArgumentException if the reason is too long
     */
    public Operation operation(String reason) {
        return new Operation(calls, admission, reason);
    }

    /** Returns the reads of past offsets and changes. */
    public History history() {
        return new History(calls, admission);
    }

    /** Returns the cluster's bookmarks. */
    public Bookmarks bookmarks() {
        return new Bookmarks(calls, admission);
    }

    /** Returns the reads of the groups' lag and status. */
    public Lag lag() {
        return new Lag(calls, admission);
    }

    /**
     * Starts to pass a group's positions, and then their changes, to a listener. The watch sees every change made after
     * this call returns, and continues across failovers until it or this client is closed.
     */
    public GroupWatch watch(String group, GroupListener listener) throws TidemarkException {
        GroupWatch watch = new GroupWatch(group, listener, calls, admission, closed::get);
        watch.start();
        return watch;
    }

    /**
     * Lists the brokers that use the broker plug-in, attached or not. Every account may call this.
     *
     * <pre>{@code
     * client.listBrokers().brokers().forEach(broker -> print(broker.name(), broker.attached()));
     * }</pre>
     */
    public BrokerList listBrokers() throws TidemarkException {
        return admission.await(calls.listBrokers());
    }

    /** As {@link #listBrokers}, without blocking. */
    public CompletableFuture<BrokerList> listBrokersAsync() {
        return admission.start(calls::listBrokers);
    }

    /**
     * Lists the brokers whose plug-in runs with {@code tidemarkMode=observe}, sorted by name. An operator's change of
     * their positions fails with {@link RefusedException}. Every account may call this.
     *
     * @return an empty list if no broker is observing
     */
    public List<BrokerStatus> listObservingBrokers() throws TidemarkException {
        return admission.await(calls.listObservingBrokers());
    }

    /** As {@link #listObservingBrokers}, without blocking. */
    public CompletableFuture<List<BrokerStatus>> listObservingBrokersAsync() {
        return admission.start(calls::listObservingBrokers);
    }

    /**
     * Lists each broker's latest notice, of any age, sorted by broker. Every account may call this.
     *
     * @return an empty list if no broker has sent a notice
     */
    public List<BrokerNotice> listBrokerNotices() throws TidemarkException {
        return admission.await(calls.listBrokerNotices());
    }

    /** As {@link #listBrokerNotices}, without blocking. */
    public CompletableFuture<List<BrokerNotice>> listBrokerNoticesAsync() {
        return admission.start(calls::listBrokerNotices);
    }

    /**
     * Returns whether each broker's next failover is protected, sorted by broker. Every account may call this. The verdicts
     * come from reports that are up to 10 s old.
     */
    public List<BrokerVerdict> checkBrokers() throws TidemarkException {
        return admission.await(calls.checkBrokers());
    }

    /** As {@link #checkBrokers}, without blocking. */
    public CompletableFuture<List<BrokerVerdict>> checkBrokersAsync() {
        return admission.start(calls::checkBrokers);
    }

    /** As {@link #checkBrokers}, with the progress that each verdict does not cover. */
    public List<BrokerCheck> checkBrokerCoverage() throws TidemarkException {
        return admission.await(calls.checkBrokerCoverage());
    }

    /**
     * Returns the verdicts with the node's report on them, as the JSON of /report in docs/reference/http.md in UTF-8.
     */
    public byte[] reportOnBrokers(boolean withFailovers) throws TidemarkException {
        Request request = Request.read(
                RequestCode.CHECK_BROKERS, ExtFields.of(FieldName.REPORT, withFailovers ? "failovers" : "state"));
        return admission.await(calls.page(request, NodeResponse::body, ReadOptions.linearizable()));
    }

    /** As {@link #checkBrokerCoverage}, without blocking. */
    public CompletableFuture<List<BrokerCheck>> checkBrokerCoverageAsync() {
        return admission.start(calls::checkBrokerCoverage);
    }

    /**
     * Removes a broker's stopped and vanished members from its verdict. A member that returns counts again. Safe to repeat.
     *
     * @param name the name that {@link #checkBrokers} returns
     */
    public void retireBrokerMembers(String name) throws TidemarkException {
        Long unused = admission.await(calls.retireBrokerMembers(name, AuthorHeader.NONE));
    }

    /** As {@link #retireBrokerMembers}, without blocking. */
    public CompletableFuture<Void> retireBrokerMembersAsync(String name) {
        return admission
                .start(() -> calls.retireBrokerMembers(name, AuthorHeader.NONE))
                .thenAccept(revision -> {});
    }

    /**
     * Removes a broker's claim and its unseen changes, and keeps its positions. A running master claims it again.
     *
     * <pre>{@code
     * client.forgetBroker("broker-c");
     * }</pre>
     *
     * @param name the name that {@link #listBrokers} returns
     * @return a result whose {@code changed} is 1 if the broker had a claim, and otherwise 0
     * @throws OutcomeUnknownException if the change may have been applied or may still be
     */
    public ChangeAnswer forgetBroker(String name) throws TidemarkException {
        return admission.await(calls.forgetBroker(name, AuthorHeader.NONE));
    }

    /** As {@link #forgetBroker}, without blocking. */
    public CompletableFuture<ChangeAnswer> forgetBrokerAsync(String name) {
        return admission.start(() -> calls.forgetBroker(name, AuthorHeader.NONE));
    }

    /**
     * Queries the status of every configured server and of any leader that they name. A server that does not respond is
     * reported with its failure. Once the leader has responded, or most members that know no leader, a server that has
     * not accepted the connection gets only a tenth of the deadline.
     *
     * <pre>{@code
     * String leader = client.clusterStatus().leader().map(NodeStatusBody::name).orElse("none");
     * }</pre>
     */
    public ClusterStatus clusterStatus() throws TidemarkException {
        return admission.await(calls.clusterStatus());
    }

    /** As {@link #clusterStatus}, without blocking. */
    public CompletableFuture<ClusterStatus> clusterStatusAsync() {
        return admission.start(calls::clusterStatus);
    }

    /** As {@link #clusterStatus}, but also queries all other members, and returns the version that each node runs. */
    public ClusterReport clusterReport() throws TidemarkException {
        return admission.await(calls.clusterReport());
    }

    /** As {@link #clusterReport}, without blocking. */
    public CompletableFuture<ClusterReport> clusterReportAsync() {
        return admission.start(calls::clusterReport);
    }

    /**
     * As {@link #clusterReport}, and classifies each failure, whose text in {@link NodeReport#failure} is only for people.
     *
     * @param allMembers false to query only the nodes that {@link #clusterStatus} queries
     */
    public ClusterSurvey clusterSurvey(boolean allMembers) throws TidemarkException {
        return admission.await(calls.clusterSurvey(allMembers));
    }

    /** As {@link #clusterSurvey}, without blocking. */
    public CompletableFuture<ClusterSurvey> clusterSurveyAsync(boolean allMembers) {
        return admission.start(() -> calls.clusterSurvey(allMembers));
    }

    /**
     * Makes one node write its snapshot, including {@code consumerOffset.json}, now.
     *
     * <pre>{@code
     * long revision = client.writeSnapshot(ServerAddress.parse("tm1:10911"), Duration.ofMinutes(1));
     * }</pre>
     *
     * @param deadline the time limit; writing a large table takes longer than a commit
     * @return the revision at which it was written
     */
    public long writeSnapshot(ServerAddress node, Duration deadline) throws TidemarkException {
        return admission.await(calls.writeSnapshot(node, deadline));
    }

    /** As {@link #writeSnapshot}, without blocking. */
    public CompletableFuture<Long> writeSnapshotAsync(ServerAddress node, Duration deadline) {
        return admission.start(() -> calls.writeSnapshot(node, deadline));
    }

    /**
     * Copies the whole table from one node, as a Tidemark {@code consumerOffset.json}. The copy has all positions at
     * one revision, including every commit that any node acknowledged before the call. The parts are delivered in order
     * on the calling thread, and together form the file with its checksum. After an exception the copy is incomplete
     * and must be discarded.
     *
     * <pre>{@code
     * client.copySnapshot(ServerAddress.parse("tm2:10911"), Duration.ofMinutes(1), part -> file.write(part.content()));
     * }</pre>
     *
     * @param deadline the time limit per part; the node writes a snapshot before the first part
     * @return the revision of the copy
     * @throws UnavailableException if the node does not respond or knows no leader
     * @throws RefusedException if the node cannot write a snapshot now, or no longer has the one being copied
     */
    public <E extends Exception> long copySnapshot(ServerAddress node, Duration deadline, SnapshotPart.Taker<E> taker)
            throws TidemarkException, E {
        ReadSnapshotRequestHeader first =
                new ReadSnapshotRequestHeader(ReadSnapshotRequestHeader.NEW, 0, FormatLevel.NEWEST);
        SnapshotPart part = admission.await(calls.readSnapshot(node, first, deadline));
        taker.take(part);
        while (part.end() < part.fileBytes()) {
            ReadSnapshotRequestHeader next =
                    new ReadSnapshotRequestHeader(part.revision(), part.end(), FormatLevel.NEWEST);
            part = admission.await(calls.readSnapshot(node, next, deadline));
            taker.take(part);
        }
        return part.revision();
    }

    /**
     * Tells a node that its {@linkplain #copySnapshot copy} is stored and verified. The alert on old backups counts from this call.
     */
    public void confirmBackup(ServerAddress node, long revision) throws TidemarkException {
        long unused = admission.await(calls.confirmBackup(node, revision, options.deadline()));
    }

    /**
     * Closes the client. Rejects new requests, waits up to the client's deadline for those in flight, fails the rest,
     * and disconnects. An interrupt ends the wait. Closing again has no effect.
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
            responseThread.close();
        }
    }
}
