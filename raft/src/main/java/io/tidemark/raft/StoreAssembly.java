package io.tidemark.raft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.raft.StoreSettings.BindAddress;
import io.tidemark.raft.admin.ElectionTimerWatch;
import io.tidemark.raft.admin.FormatCompatibility;
import io.tidemark.raft.admin.HandoverHistory;
import io.tidemark.raft.admin.LogProgress;
import io.tidemark.raft.admin.LogStallWatch;
import io.tidemark.raft.admin.NodeAdministration;
import io.tidemark.raft.admin.PauseMeter;
import io.tidemark.raft.admin.SickLeaderWatch;
import io.tidemark.raft.apply.EntryEffects;
import io.tidemark.raft.apply.OffsetStateMachine;
import io.tidemark.raft.cluster.AdmittedNodes;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.cluster.MembershipWatch;
import io.tidemark.raft.cluster.OtherMembers;
import io.tidemark.raft.cluster.PeerConnections;
import io.tidemark.raft.cluster.PeerDirectory;
import io.tidemark.raft.cluster.StalledFollowers;
import io.tidemark.raft.election.EarlyElection;
import io.tidemark.raft.election.JraftGroup;
import io.tidemark.raft.forward.CommitForwarder;
import io.tidemark.raft.forward.ForwardedCommitReceiver;
import io.tidemark.raft.identity.AddressRecord;
import io.tidemark.raft.identity.EstablishedIdentity;
import io.tidemark.raft.identity.IdentitySettings;
import io.tidemark.raft.identity.NodeIdentity;
import io.tidemark.raft.identity.NodeStorage;
import io.tidemark.raft.node.LocalMember;
import io.tidemark.raft.node.NodeState;
import io.tidemark.raft.node.RaftOptionsFactory;
import io.tidemark.raft.read.BrokerFeeds;
import io.tidemark.raft.read.GroupFeeds;
import io.tidemark.raft.read.ReadIndexGate;
import io.tidemark.raft.read.SmallRead;
import io.tidemark.raft.read.Watches;
import io.tidemark.raft.rpc.ForwardReply;
import io.tidemark.raft.rpc.ForwardRequest;
import io.tidemark.raft.rpc.ListenAddress;
import io.tidemark.raft.rpc.PeerChannels;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.raft.rpc.PeerStateRequest;
import io.tidemark.raft.rpc.PeerTls;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.raft.snapshot.NodeSnapshots;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.StartFault;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.start.Trouble;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.storage.DiskSpace;
import io.tidemark.raft.thread.ResourceStack;
import io.tidemark.raft.thread.Threads;
import io.tidemark.raft.write.BrokerPace;
import io.tidemark.raft.write.CommitBatchBuilder;
import io.tidemark.raft.write.OffsetCommitBatcher;
import io.tidemark.raft.write.OffsetCommitBatcher.BatchLimits;
import io.tidemark.raft.write.OwnLogRoute;
import io.tidemark.raft.write.TableCapacity;
import io.tidemark.table.Claim;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import io.tidemark.table.TableSummary;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;

/**
 * The composition root of the raft module. The constructor creates and wires every part of a store, and {@link #start}
 * starts them. Parts are closed in the reverse order of their registration with {@code resources}.
 */
final class StoreAssembly {

    private static final Duration CONNECT_INTERVAL = Duration.ofSeconds(1);

    /** Enough for every broker to leave an abandoned watch beside its current one. */
    private static final int PARKED_WATCHES_MAX = 2 * Claim.COUNT_MAX;

    private static final int PARKED_GROUP_WATCHES_MAX = 256;

    /** A longer election timeout also tolerates longer pauses. By default, those from 50 ms count. */
    private static final int SHORTEST_PAUSES_PER_TIMEOUT = 6;

    final ResourceStack resources;
    final DataDirectory directory;
    final Members members;
    final Leadership leadership = new Leadership();
    final EstablishedIdentity identity;
    final OffsetTable table;
    final TableCapacity tableCapacity;
    final DiskSpace diskSpace;
    final LocalMember localMember;
    final PeerDirectory peers;
    final OtherMembers others;
    final StalledFollowers stalledFollowers;
    final NodeState state;
    final OffsetCommitBatcher batcher;
    final ReadIndexGate reads;
    final Watches watches;
    final Watches groupWatches;
    final GroupFeeds feeds = new GroupFeeds(System::nanoTime);

    /** The slaves' watches have their own thread, so that a large result does not delay a reset on its way to a master. */
    final Watches feedWatches;

    final BrokerFeeds brokerFeeds =
            new BrokerFeeds(System::nanoTime, Runtime.getRuntime().maxMemory() / 16);
    final PeerChannels channels;
    final NodeAdministration administration;
    final NodeSnapshots snapshots;
    final EntrySubscriber subscriber;
    final EntryEffects effects;
    final OffsetStateMachine stateMachine;

    /** The rejection of a write while the log's disk is nearly full. */
    final StoreFailure logDiskFull;

    private final StoreSettings settings;
    private final StoreHost host;
    private final DeferredFaults faults;
    private final StartFault startFault = new StartFault();
    private final NodeStorage storage;
    private final RaftRpc rpc;
    private final NodeIdentity nodeIdentity;
    private final AddressRecord addressRecord;
    private final String groupId;
    private final HandoverHistory handovers = new HandoverHistory(System::nanoTime);

    /** Locks the data directory, opens the Raft port and establishes the node's identity, which can block. */
    StoreAssembly(
            StoreSettings settings,
            StoreHost host,
            NodeStorage storage,
            Function<EntrySubscriber.Source, EntrySubscriber> subscribe,
            ResourceStack resources)
            throws StoreStartException, IOException {
        this.settings = settings;
        this.host = host;
        this.resources = resources;
        faults = new DeferredFaults(host.onFault());
        logDiskFull = new StoreFailure(
                FailureKind.NO_SPACE,
                host.troubles().line(new Trouble.LogDiskFull(settings.logPath(), settings.logFreeBytesMin())));

        this.storage = resources.add(storage);
        directory = storage.directory();
        storage.lock();
        members = new Members(settings);
        PeerTls tls = PeerTls.of(settings, host.troubles());
        BindAddress listenAddress = new ListenAddress(settings).await(host.troubles());
        rpc = resources.add(new RaftRpc(members.self().getEndpoint(), listenAddress, tls));
        nodeIdentity = resources.add(
                new NodeIdentity(IdentitySettings.of(settings), storage, rpc, host.troubles(), host.bootstrap()));
        rpc.admit(new AdmittedNodes(members, leadership, nodeIdentity::membersTold, System::nanoTime));
        rpc.start();
        identity = nodeIdentity.establish();
        addressRecord = new AddressRecord(directory);
        groupId = "tidemark-" + identity.clusterId();

        table = OffsetTable.empty(identity.initialFormatLevel());
        tableCapacity = new TableCapacity(
                table, settings.positionsMax(), settings.positionsReserved(), TableCapacity.heapBytesMax());
        diskSpace = resources.add(new DiskSpace(directory.log(), settings.logFreeBytesMin()));
        localMember = new LocalMember(groupId, members, leadership);
        peers = new PeerDirectory(groupId, rpc, members, localMember::appliedIndex, executor("tidemark-peers"));
        others = new OtherMembers(localMember.node(), rpc, members, peers);
        stalledFollowers =
                new StalledFollowers(() -> leadership.view().isLeader() ? peers.lagging() : List.of(), host.troubles());
        state = new NodeState(settings, localMember, members, leadership, peers, this::warnings);
        batcher = createBatcher();
        watches = resources.add(new Watches(table, PARKED_WATCHES_MAX));
        groupWatches = resources.add(new Watches(table, PARKED_GROUP_WATCHES_MAX));
        feedWatches = resources.add(new Watches(table, PARKED_WATCHES_MAX));
        channels = new PeerChannels(rpc, groupId, members::addresses, executor("tidemark-channels"));
        reads = new ReadIndexGate(
                ReadIndexGate.Asker.of(localMember.node()),
                table,
                leadership,
                Duration.ofMillis(settings.requestParkMillis()),
                settings.queuedCommitsMax(),
                System::nanoTime,
                host.observer(),
                this::threadFailed);
        administration = NodeAdministration.of(
                localMember.node(),
                members,
                leadership,
                batcher,
                others::connectAndAsk,
                peers::isSick,
                handovers,
                peers.clock()::nowMillis,
                new FormatCompatibility(identity.initialFormatLevel()),
                Duration.ofMillis(settings.electionTimeoutMillis() + settings.electionJitterMillis()));
        snapshots = resources.add(new NodeSnapshots(
                settings,
                identity,
                directory,
                storage.tables(),
                table,
                localMember.node(),
                host.troubles(),
                host.observer(),
                startFault,
                this::fileSaved,
                corruption -> faults.accept(new StoreFault(
                        corruption.getMessage() + "; the next start checks the log and reports what to do",
                        true,
                        corruption))));
        subscriber = resources.add(subscribe.apply(new EntrySubscriber.Source(
                settings,
                identity.clusterId(),
                table,
                listener -> reads.submit(new SmallRead<>(OffsetView::summary, listener, reads.deadlineFromNow())),
                channels,
                peers.clock()::nowMillis,
                host.troubles())));
        effects =
                new EntryEffects(table, watches, groupWatches, feeds, feedWatches, brokerFeeds, subscriber.recorder());
        stateMachine = new OffsetStateMachine(table, leadership, snapshots, effects, faults);
    }

    private void fileSaved(TableSummary saved, Runnable durable) {
        subscriber.recorder().fileSaved(saved, durable);
    }

    private OffsetCommitBatcher createBatcher() {
        Duration park = Duration.ofMillis(settings.requestParkMillis());
        // A leader that is silent for an election timeout is replaced, so its responses are not awaited any longer.
        Duration orphanTimeout = Duration.ofMillis(settings.electionTimeoutMillis());
        CommitForwarder.Link toLeader = (leader, request) -> rpc.send(leader, request, ForwardReply.class, park);
        return new OffsetCommitBatcher(
                new BatchLimits(
                        settings.proposalWindowEntries(),
                        settings.queuedCommitsMax(),
                        settings.queuedBytesMax(),
                        park,
                        orphanTimeout),
                new CommitBatchBuilder(
                        settings.batchCommitsMax(),
                        tableCapacity,
                        table,
                        peers.clock()::nowMillis,
                        diskSpace::logDiskLow,
                        logDiskFull),
                new OwnLogRoute(localMember.node(), executor("tidemark-failed-proposals")),
                new CommitForwarder(
                        groupId,
                        settings.nodeId(),
                        toLeader,
                        leadership::view,
                        members::name,
                        System.currentTimeMillis()),
                leadership,
                System::nanoTime,
                host.observer(),
                host.afterBurst(),
                this::threadFailed);
    }

    /** Loads the stored state, joins the Raft group and starts the background work. */
    void start() throws StoreStartException {
        peers.requireSupported(IdentitySettings.of(settings).peers().values());
        diskSpace.start();
        rpc.watchSite(groupId, () -> BrokerPace.isLargeSite(table));
        ElectionTimerWatch electionTimer = new ElectionTimerWatch(members, leadership);
        leadership.watch(this::leadershipChanged);
        EarlyElection earlyElection = new EarlyElection(
                members.self(),
                new JraftGroup(localMember.node(), members, peers),
                Duration.ofMillis(settings.electionTimeoutMillis() / 2),
                executor("tidemark-early-election"));
        rpc.leaderConnection().watch(groupId, earlyElection);
        rpc.rejectPreVotesWhile(() -> localMember.node().isLeader(false));
        PauseMeter pauses = resources.add(new PauseMeter(
                Duration.ofMillis(settings.electionTimeoutMillis()).dividedBy(SHORTEST_PAUSES_PER_TIMEOUT),
                System::nanoTime));
        pauses.start(host.timer());
        servePeers(electionTimer, earlyElection, pauses);
        members.follow(snapshots.serviceFactory().configurations()::latest);

        snapshots.serviceFactory().reuse(storage.log());
        resources.add(localMember);
        // Closed before the local member, because JRaft's client throws once the node is shut down.
        PeerConnections connections = resources.add(new PeerConnections(others, CONNECT_INTERVAL));
        resources.add(batcher);
        resources.add(reads);
        resources.add(administration);
        if (!localMember.start(nodeOptions())) {
            throw startFault
                    .reason()
                    .orElseGet(() -> new DamagedStorageException(
                            directory.raft(),
                            "JRaft failed to start on it; see the log for the cause",
                            "Restore the files, or run: tidemark member replace " + settings.nodeId() + " --execute"));
        }
        electionTimer.nodeStarted();
        batcher.start();
        reads.start();
        connections.start();
        subscriber.start();

        storage.tables().forget();
        nodeIdentity.respondWith(localMember::confirmedMembership, members::addresses);
        resources
                .add(new MembershipWatch(
                        members,
                        leadership,
                        peers::ask,
                        () -> nodeIdentity.standing(identity, members.addresses()),
                        addressRecord,
                        host.troubles()))
                .start(subscriber::check, () -> nodeIdentity.checkSplit(identity, members.addresses()));
        resources
                .add(new LogStallWatch(
                        snapshots.serviceFactory()::logWriteInFlight,
                        administration::handOverForStall,
                        host.troubles(),
                        directory.log()))
                .start(host.timer(), Duration.ofMillis(settings.electionTimeoutMillis()));
        SickLeaderWatch.Symptoms symptoms = new SickLeaderWatch.Symptoms(
                () -> leadership.view().isLeader(),
                diskSpace::logDiskLow,
                new LogProgress(localMember.node())::hasBacklog,
                snapshots.serviceFactory()::logWriteInFlight,
                peers::majorityCannotConnect,
                pauses::pausedMillis);
        resources
                .add(new SickLeaderWatch(members.self(), symptoms, tableCapacity, administration::handOverFor))
                .start(host.timer());
        resources.add(stalledFollowers).start(host.timer());
        snapshots.start(host.timer());
        faults.pass();
    }

    private void servePeers(ElectionTimerWatch electionTimer, EarlyElection earlyElection, PauseMeter pauses) {
        long startedNanos = System.nanoTime();
        ForwardedCommitReceiver receiver = new ForwardedCommitReceiver(groupId, leadership::view, batcher);
        rpc.serve(ForwardRequest.class, ForwardReply.class, executor("tidemark-forwarded-commits"), receiver::receive);
        // Not the thread that waits for other members' state: two nodes would wait for each other.
        rpc.serve(
                PeerStateRequest.class,
                PeerStateReply.class,
                executor("tidemark-peer-state"),
                (request, reply) -> reply.accept(earlyElection
                        .report(state.peerState(
                                groupId,
                                electionTimer.lacksTimer(),
                                table.summary().formatLevel()))
                        .withClock(System.currentTimeMillis())
                        .withTableLimits(tableCapacity.commitPositionsMax(), tableCapacity.tableBytesMax())
                        .withFitness(
                                1
                                        + Duration.ofNanos(System.nanoTime() - startedNanos)
                                                .toMillis(),
                                pauses.pausedMillis(),
                                others.addresses().stream()
                                        .filter(rpc::isUnreachable)
                                        .toList(),
                                handovers.report())
                        .withLogUnwritable(
                                diskSpace.logDiskLow() || host.troubles().isReported(LogStallWatch.TROUBLE))
                        .withVersion(BuildVersion.CURRENT)
                        .withLastAddress(
                                addressRecord.last().map(Object::toString).orElse(""))));
    }

    private NodeOptions nodeOptions() {
        NodeOptions options = RaftOptionsFactory.nodeOptions(settings, rpc);
        options.setServiceFactory(snapshots.serviceFactory());
        options.setLogUri(directory.log().toString());
        options.setRaftMetaUri(directory.meta().toString());
        options.setSnapshotUri(directory.snapshots().toString());
        options.setInitialConf(new Configuration(identity.initialVoters().stream()
                .map(voter -> new PeerId(voter, 0))
                .toList()));
        options.setFsm(stateMachine);
        return options;
    }

    private void leadershipChanged(Leadership.View view) {
        if (view.hasLeader()) {
            host.observer().leaderFound();
        } else {
            watches.leaderLost();
            groupWatches.leaderLost();
            feedWatches.leaderLost();
        }
        if (view.isFollower()) {
            peers.forget(view.leaderPeer());
            peers.learn(view);
        }
    }

    private List<String> warnings() {
        Troubles troubles = host.troubles();
        List<String> lines = new ArrayList<>(troubles.lines());
        peers.clock().warning().map(troubles::line).ifPresent(lines::add);
        peers.releaseWarning().map(troubles::line).ifPresent(lines::add);
        if (diskSpace.logDiskLow()) {
            lines.add(logDiskFull.remark());
        } else if (diskSpace.logDiskFilling()) {
            lines.add(troubles.line(
                    new Trouble.LogDiskFilling(settings.logPath(), settings.logFreeBytesMin(), diskSpace.freeBytes())));
        }
        tableCapacity.warning().ifPresent(lines::add);
        return List.copyOf(lines);
    }

    private void threadFailed(Throwable cause) {
        faults.accept(new StoreFault("a thread of the store has failed: " + cause, true, cause));
    }

    /** Creates a single-threaded executor that is shut down with the store. */
    private ExecutorService executor(String name) {
        ExecutorService executor = Threads.pool(name, 1);
        resources.<AutoCloseable>add(executor::shutdown);
        return executor;
    }
}
