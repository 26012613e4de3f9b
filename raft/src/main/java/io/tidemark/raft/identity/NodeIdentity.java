package io.tidemark.raft.identity;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.BootstrapGate;
import io.tidemark.raft.rpc.HelloReply;
import io.tidemark.raft.rpc.HelloRequest;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.raft.start.BuildTooOldException;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.ForeignClusterException;
import io.tidemark.raft.start.ForeignClusterException.Relation;
import io.tidemark.raft.start.NodeWipedException;
import io.tidemark.raft.start.StartCancelledException;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.start.Trouble;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.start.WrongNodeException;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.storage.NewStorage;
import io.tidemark.raft.storage.StorageInspection;
import io.tidemark.raft.thread.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Establishes a node's identity before it joins Raft, and reports the identity to other nodes while it runs.
 * {@link #establish} and, later, {@link #standing} are each called by one thread. The other methods are thread-safe.
 *
 * <p>Startup depends on whether the directory has an identity, and whether its Raft storage is complete and intact.
 *
 * <table>
 *   <caption>Startup by state of the directory</caption>
 *   <tr><td>identity, intact storage</td><td>The node starts, unless the peers belong to another cluster.</td></tr>
 *   <tr><td>empty, with --form</td><td>The node bootstraps a cluster with the others, or finds that one
 *       exists.</td></tr>
 *   <tr><td>empty</td><td>The node asks the leader. A voter was wiped and refuses to start. Any other node joins and
 *       waits to be added.</td></tr>
 *   <tr><td>anything else</td><td>Data was lost, and the node asks the leader. A voter refuses to start. Any other node
 *       moves its files aside and joins.</td></tr>
 * </table>
 *
 * <p>With {@code waitWhenEmpty}, a voter waits until it is replaced instead of refusing to start, and an empty node also
 * takes part in a bootstrap that an operator requests.
 *
 * <p>A first start writes the incarnation, then the storage, then the identity. So an identity without storage always
 * means data loss, never an interrupted first start. A voter never starts empty by itself, so three lost disks never
 * become an empty cluster.
 */
public final class NodeIdentity implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeIdentity.class);
    private static final Duration FOREIGN_TIMEOUT = Duration.ofSeconds(3);
    private static final String SPLIT = "split";
    private static final Duration SPLIT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration CORRUPTION_TIMEOUT = Duration.ofSeconds(10);

    private final IdentitySettings settings;
    private final DataDirectory directory;
    private final Troubles troubles;
    private final BootstrapGate bootstrap;
    private final IdentityFile identityFile;
    private final IncarnationFile incarnationFile;
    private final NodeStorage storage;
    private final HelloResponder responder;
    private final PeerPoll peers;
    private final ExecutorService hellos;
    private long splitCheckNanos = System.nanoTime();

    /**
     * Registers the handler for hello requests, which responds as soon as the port is open.
     *
     * @param storage locked by the caller
     * @param rpc not started yet; the caller must start it before {@link #establish}
     */
    public NodeIdentity(
            IdentitySettings settings, NodeStorage storage, RaftRpc rpc, Troubles troubles, BootstrapGate bootstrap) {
        this.bootstrap = bootstrap;
        this.storage = storage;
        this.settings = settings;
        this.directory = storage.directory();
        this.troubles = troubles;
        this.identityFile = new IdentityFile(directory);
        this.incarnationFile = new IncarnationFile(directory);
        this.responder = new HelloResponder(settings, bootstrap);
        this.peers = new PeerPoll(settings, rpc, troubles);
        this.hellos = Threads.pool("hello-answer-" + rpc.address().getPort(), 2);
        rpc.serve(
                HelloRequest.class,
                HelloReply.class,
                hellos,
                (request, reply) -> reply.accept(responder.respond(request)));
    }

    /**
     * Determines this node's identity. May wait for other nodes without a timeout.
     *
     * @throws StoreStartException if the node must not start; nothing was changed
     */
    public EstablishedIdentity establish() throws StoreStartException {
        StoredIdentity identity;
        try {
            identity = settle();
        } finally {
            troubles.withdraw(PeerPoll.WAITING);
        }
        responder.formed(identity);
        LOG.info(
                "nodeId={} belongs to clusterId={} incarnation={} founder={}",
                identity.nodeId(),
                identity.clusterId(),
                identity.incarnation(),
                identity.isBootstrapMember());
        return new EstablishedIdentity(
                identity.clusterId(), identity.nodeId(), identity.initialVoters(), identity.initialFormatLevel());
    }

    /**
     * Includes the membership in hello responses from now on, whenever this node is the leader.
     *
     * @param knownMembers the addresses that a non-leader returns instead, so that the caller can find the leader
     */
    public void respondWith(MembershipSource source, Supplier<List<Endpoint>> knownMembers) {
        responder.respondWith(source, knownMembers);
    }

    /**
     * Asks the leader once for this node's current membership status.
     *
     * @param knownMembers addresses to try in addition to those in the settings
     * @return empty if no leader of this cluster responded
     */
    public Optional<Standing> standing(EstablishedIdentity own, List<Endpoint> knownMembers) {
        try {
            peers.askAlso(knownMembers);
            return enquiry()
                    .askLeaderOnce()
                    .filter(response -> response.clusterId().equals(own.clusterId()))
                    .map(ClusterEnquiry.Response::standing);
        } catch (StartCancelledException e) {
            LOG.debug("this node is stopping", e);
            return Optional.empty();
        }
    }

    /** Warns while a node that the settings name, but the cluster does not, leads another cluster. Shares the thread of {@link #standing}. */
    public void checkSplit(EstablishedIdentity own, List<Endpoint> members) {
        if (System.nanoTime() - splitCheckNanos < 0) {
            return;
        }
        splitCheckNanos = System.nanoTime() + SPLIT_INTERVAL.toNanos();
        try {
            Map<String, HelloReply> replies =
                    members.containsAll(settings.peers().values()) ? Map.of() : peers.askAll("");
            List<String> rivals = replies.values().stream()
                    .filter(reply -> reply.leading() && !reply.clusterId().equals(own.clusterId()))
                    .map(HelloReply::nodeId)
                    .toList();
            if (rivals.isEmpty()) {
                troubles.withdraw(SPLIT);
                return;
            }
            String warning = troubles.line(new Trouble.Split(rivals));
            if (!troubles.isReported(SPLIT)) {
                LOG.error("{}", warning);
            }
            troubles.report(SPLIT, warning);
        } catch (StartCancelledException e) {
            LOG.debug("this node is stopping", e);
        }
    }

    /** Returns the member addresses that other nodes reported in the last poll. */
    public List<Endpoint> membersTold() {
        return peers.membersTold();
    }

    /** Stops responding, and cancels an {@link #establish} in progress. */
    @Override
    public void close() {
        peers.cancel();
        hellos.shutdown();
    }

    private StoredIdentity settle() throws StoreStartException {
        directory.adoptSuccessor();
        Optional<StoredIdentity> known;
        try {
            known = identityFile.read();
        } catch (IOException e) {
            return replaceCorrupt(Optional.empty(), StorageInspection.corruption(directory.identityFile(), e));
        }
        if (known.isPresent()) {
            if (!known.get().nodeId().equals(settings.nodeId())) {
                throw new WrongNodeException(
                        directory.identityFile(), known.get().nodeId(), settings.nodeId());
            }
            requireSupported(known.get());
            // Report the identity before the inspection, which is slow for a large table. A node that is about to
            // bootstrap another cluster, or that belongs to a replaced cluster, must learn of this cluster.
            responder.formed(known.get());
        }
        StorageInspection.Finding found;
        try {
            found = storage.inspect();
        } catch (DamagedStorageException corruption) {
            return replaceCorrupt(known, corruption);
        }
        if (known.isPresent()) {
            return found.complete() ? restart(known.get()) : rejoin(known, found.missing());
        }
        return found.used() ? rejoin(known, "there is no " + directory.identityFile()) : firstStart();
    }

    private StoredIdentity restart(StoredIdentity own) throws StoreStartException {
        incarnationFile.delete();
        new ForeignCheck(directory, peers, FOREIGN_TIMEOUT).requireSameCluster(own);
        return own;
    }

    private StoredIdentity firstStart() throws StoreStartException {
        storage.discardInspected();
        String incarnation = incarnationFile.readOrCreate();
        if (settings.waitWhenEmpty()) {
            return awaitCluster(incarnation);
        }
        if (settings.form()) {
            Optional<StoredIdentity> bootstrapped = form(incarnation);
            if (bootstrapped.isPresent()) {
                return record(bootstrapped.get());
            }
        } else {
            bootstrap.reject(
                    "node=" + settings.nodeId()
                            + " waits to join an existing cluster; to bootstrap a new one, start every member with waitWhenEmpty=true or with --form");
        }
        ClusterEnquiry.Response response =
                enquiry().askLeader("to find a cluster to join (to create a new one, start every member with --form)");
        if (BootstrapMember.isListed(response.bootstrapMembers(), settings.nodeId(), incarnation)) {
            // This node took part in the bootstrap, but stopped before it learned the result.
            return record(response.identity(settings.nodeId(), incarnation));
        }
        requireNotVoter(response, "its directory " + directory.root() + " is empty");
        return record(response.identity(settings.nodeId(), incarnation));
    }

    /** Waits until a cluster exists; empty if this directory did not take part in its bootstrap. */
    private Optional<StoredIdentity> form(String incarnation) throws StartCancelledException {
        responder.free(incarnation);
        Optional<StoredIdentity> bootstrapped = new ClusterForming(settings, incarnation, peers, bootstrap).form();
        if (bootstrapped.isEmpty()) {
            responder.waiting();
        }
        return bootstrapped;
    }

    /** Waits with an empty directory until a cluster is bootstrapped, or until an existing one does not count on its vote. */
    private StoredIdentity awaitCluster(String incarnation) throws StoreStartException {
        String loss = "its data directory is empty";
        while (true) {
            Optional<StoredIdentity> bootstrapped = form(incarnation);
            if (bootstrapped.isPresent()) {
                return record(bootstrapped.get());
            }
            // The other nodes may lose their data too, so a bootstrap can become possible again.
            Optional<ClusterEnquiry.Response> response = enquiry().askLeaderWhileClusterExists(loss);
            while (response.isPresent() && response.get().voter()) {
                pauseForReplacement(response.get(), loss);
                response = enquiry().askLeaderWhileClusterExists(loss);
            }
            if (response.isPresent()) {
                return record(response.get().identity(settings.nodeId(), incarnation));
            }
        }
    }

    /** Waits with unusable storage until this node is no longer a voter, and then starts empty. */
    private StoredIdentity awaitReplacement(Optional<StoredIdentity> known, String loss) throws StoreStartException {
        while (true) {
            ClusterEnquiry.Response response = enquiry().askLeader(loss);
            requireSameCluster(known, response);
            if (!response.voter()) {
                return startEmpty(response);
            }
            pauseForReplacement(response, loss);
        }
    }

    private void pauseForReplacement(ClusterEnquiry.Response response, String loss) throws StartCancelledException {
        peers.pause(new Trouble.VoterWithoutData(settings.nodeId(), response.clusterId(), loss), "");
    }

    /** Stops reporting a cluster to other nodes, and rules out a bootstrap over the remains of one. */
    private void storageLost(Optional<StoredIdentity> known) {
        storage.discardInspected();
        responder.waiting();
        if (known.isEmpty()) {
            bootstrap.reject("node=" + settings.nodeId() + " is not empty: " + directory.root()
                    + " holds incomplete or corrupt data; see the node's log");
        }
    }

    /** Handles a used directory that has lost part of its identity or Raft state. */
    private StoredIdentity rejoin(Optional<StoredIdentity> known, String loss) throws StoreStartException {
        storageLost(known);
        LOG.error("nodeId={} was wiped: {}; asking the others whether it is a voter", settings.nodeId(), loss);
        if (settings.waitWhenEmpty()) {
            return awaitReplacement(known, "it was wiped (" + loss + ")");
        }
        ClusterEnquiry.Response response = enquiry().askLeader("it was wiped (" + loss + ")");
        requireSameCluster(known, response);
        requireNotVoter(response, loss);
        return startEmpty(response);
    }

    /** Handles corrupt storage. Fails unless a leader confirms in time that this node is not a voter. */
    private StoredIdentity replaceCorrupt(Optional<StoredIdentity> known, DamagedStorageException corruption)
            throws StoreStartException {
        storageLost(known);
        LOG.error("{}", corruption.getMessage());
        if (settings.waitWhenEmpty()) {
            return awaitReplacement(
                    known, "its storage is corrupt (" + corruption.file() + ": " + corruption.corruption() + ")");
        }
        Optional<ClusterEnquiry.Response> response =
                enquiry().askLeader("its storage is corrupt (" + corruption.corruption() + ")", CORRUPTION_TIMEOUT);
        if (response.isEmpty()) {
            throw corruption;
        }
        requireSameCluster(known, response.get());
        if (response.get().voter()) {
            throw corruption;
        }
        return startEmpty(response.get());
    }

    private StoredIdentity startEmpty(ClusterEnquiry.Response response) throws StoreStartException {
        LOG.warn(
                "nodeId={} is not a voter of clusterId={}: it starts empty and keeps its old files as {}.lost-N",
                settings.nodeId(),
                response.clusterId(),
                directory.raft());
        directory.moveRaftAside();
        String incarnation = incarnationFile.readOrCreate();
        return record(response.identity(settings.nodeId(), incarnation));
    }

    private StoredIdentity record(StoredIdentity identity) throws StoreStartException {
        requireSupported(identity);
        NewStorage.create(directory);
        identityFile.write(identity);
        incarnationFile.delete();
        return identity;
    }

    private void requireSupported(StoredIdentity identity) throws BuildTooOldException {
        if (identity.initialFormatLevel() > FormatLevel.NEWEST) {
            throw new BuildTooOldException(identity.clusterId(), identity.initialFormatLevel());
        }
    }

    private void requireSameCluster(Optional<StoredIdentity> known, ClusterEnquiry.Response response)
            throws ForeignClusterException {
        if (known.isPresent() && !known.get().clusterId().equals(response.clusterId())) {
            throw new ForeignClusterException(
                    directory.identityFile(),
                    known.get().clusterId(),
                    response.leaderId(),
                    response.clusterId(),
                    StoredIdentity.isReplaced(known.get().clusterId(), response.replaced())
                            ? Relation.SUCCESSOR
                            : Relation.UNRELATED);
        }
    }

    private void requireNotVoter(ClusterEnquiry.Response response, String loss) throws NodeWipedException {
        if (response.voter()) {
            throw new NodeWipedException(settings.nodeId(), response.clusterId(), loss);
        }
    }

    private ClusterEnquiry enquiry() {
        return new ClusterEnquiry(settings, peers);
    }
}
