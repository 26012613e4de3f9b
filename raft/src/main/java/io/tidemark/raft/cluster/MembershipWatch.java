package io.tidemark.raft.cluster;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.identity.AddressRecord;
import io.tidemark.raft.identity.Standing;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.raft.start.Trouble;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.thread.Threads;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks once a second, on its own thread, that every member's name is known and that this node is still a member. A
 * leader stops replicating to a node that it removes, usually before that node learns of the removal. So a node that
 * has had no leader for a while asks the cluster, and raises a warning if it was removed. A learner always asks.
 * The warning distinguishes a removal from a change of this node's address.
 */
public final class MembershipWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MembershipWatch.class);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** The number of consecutive checks without a leader after which an election is an unlikely explanation. */
    private static final int CHECKS_WITHOUT_LEADER = 3;

    private static final String TROUBLE = "membership";

    private final Members members;
    private final Leadership leadership;
    private final Function<PeerId, Optional<PeerStateReply>> askPeer;
    private final Enquiry enquiry;
    private final AddressRecord addressRecord;
    private final Troubles troubles;
    private final ScheduledExecutorService executor;

    /**
     * Members that have not reported their names since the last configuration change. Only the watch's thread accesses
     * this field and those below.
     */
    private Set<PeerId> unnamed = new HashSet<>();

    private long namesIndex = -1;
    private int checksWithoutLeader;
    private String warning = "";

    /** Finds the cluster's leader and asks it for this node's membership status. */
    @FunctionalInterface
    public interface Enquiry {

        /** Returns the status, or empty if no leader responded. Blocks for at most a few seconds. */
        Optional<Standing> ask();
    }

    /** Creates the watch; {@code askPeer} requests a node's state and also records its name in {@link Members}. */
    public MembershipWatch(
            Members members,
            Leadership leadership,
            Function<PeerId, Optional<PeerStateReply>> askPeer,
            Enquiry enquiry,
            AddressRecord addressRecord,
            Troubles troubles) {
        this.addressRecord = addressRecord;
        this.members = members;
        this.leadership = leadership;
        this.askPeer = askPeer;
        this.enquiry = enquiry;
        this.troubles = troubles;
        this.executor = Threads.scheduler("tidemark-members");
    }

    /** Starts the checks. Its thread also runs these, which may block for a few seconds. */
    public void start(Runnable... further) {
        Stream.concat(Stream.<Runnable>of(this::check), Stream.of(further)).forEach(check -> {
            var unused = executor.scheduleWithFixedDelay(
                    () -> run(check), 0, CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        });
    }

    private static void run(Runnable check) {
        try {
            check.run();
        } catch (RuntimeException e) {
            LOG.error("a periodic check failed; it will be repeated", e);
        }
    }

    /** Runs one check. */
    void check() {
        fetchNames();
        // While a move is unfinished, the leader still needs the former address.
        if (members.isVoter() || (members.isLearner() && formerAddress().isEmpty())) {
            addressRecord.update(members.self().getEndpoint());
        }
        // JRaft never reports a lost leader on a node that started as a learner, even after the node is removed.
        if (leadership.view().hasLeader() && members.isVoter()) {
            checksWithoutLeader = 0;
            setWarning("");
            return;
        }
        checksWithoutLeader++;
        if (checksWithoutLeader >= CHECKS_WITHOUT_LEADER) {
            checkStanding(enquiry.ask());
        }
    }

    private void fetchNames() {
        long index = members.configurationIndex();
        List<PeerId> now = members.peers();
        if (index != namesIndex) {
            namesIndex = index;
            unnamed = new HashSet<>(now);
            unnamed.remove(members.self());
        }
        unnamed.removeIf(peer -> askPeer.apply(peer).isPresent());
    }

    private void checkStanding(Optional<Standing> reported) {
        if (reported.isPresent()) {
            setWarning(reported.get() == Standing.NO_MEMBER ? noMember(true) : "");
        } else if (!members.inForce().isEmpty() && !members.isMember(members.self())) {
            setWarning(noMember(false));
        }
    }

    private String noMember(boolean byLeader) {
        return troubles.line(new Trouble.NoMember(
                members.name(members.self()),
                Members.address(members.self()),
                byLeader,
                keptItsAddress(),
                formerAddress().map(Endpoint::toString).orElse(""),
                members.addresses().stream().map(Endpoint::toString).toList()));
    }

    private boolean keptItsAddress() {
        return addressRecord.last().equals(Optional.of(members.self().getEndpoint()));
    }

    /** Returns this node's previous address, if the configuration still lists it. */
    private Optional<Endpoint> formerAddress() {
        return addressRecord
                .last()
                .filter(last -> !keptItsAddress() && members.addresses().contains(last));
    }

    private void setWarning(String line) {
        if (line.equals(warning)) {
            return;
        }
        warning = line;
        if (line.isEmpty()) {
            troubles.withdraw(TROUBLE);
        } else {
            troubles.report(TROUBLE, line);
            LOG.warn("{}", line);
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
