package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.raft.storage.ConfigurationHistory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A Raft group as its leader n1 sees it: a configuration that the test changes, and nodes that respond or do not. Node nX is
 * at 127.0.0.1:X.
 */
public final class FakeGroup implements GroupConfiguration {

    /** The changes in their order, as in "+learner n4". */
    final List<String> changes = new ArrayList<>();

    public final Members members = new Members(
            "n1",
            List.of(
                    new MemberAddress("n1", "127.0.0.1", 1),
                    new MemberAddress("n2", "127.0.0.1", 2),
                    new MemberAddress("n3", "127.0.0.1", 3)));

    private final Deque<Status> failures = new ArrayDeque<>();
    private final Map<PeerId, PeerStateReply> states = new HashMap<>();
    private final Set<PeerId> responding = new HashSet<>();
    private Configuration configuration = new Configuration();
    private long index = 1;
    private long committed = 1;

    /** What is left to do of a change that has no outcome yet. */
    private @Nullable Runnable pending;

    public FakeGroup() {
        for (int number = 1; number <= 3; number++) {
            configuration.addPeer(peer(number));
            runs(number);
        }
        members.follow(() -> Optional.of(new ConfigurationHistory.Entry(index, configuration)));
    }

    public static PeerId peer(int number) {
        return new PeerId("127.0.0.1", number);
    }

    /** The node runs, calls itself nX and has applied everything. */
    public void runs(int number) {
        runs(number, "n" + number, Long.MAX_VALUE / 2, false);
    }

    public void runs(int number, String name, long applied, boolean lacksElectionTimer) {
        PeerId peer = peer(number);
        responding.add(peer);
        states.put(
                peer,
                new PeerStateReply(
                                "group",
                                name,
                                Members.address(peer),
                                "client",
                                applied,
                                lacksElectionTimer,
                                "FOLLOWER",
                                1,
                                "",
                                FormatLevel.NEWEST,
                                FormatLevel.OLDEST)
                        .withTableLimits(1, 1));
    }

    /** The node reports what release 0.7.0 does. */
    void runsOldBuild(int number) {
        PeerId peer = peer(number);
        responding.add(peer);
        states.put(
                peer,
                new PeerStateReply(
                        "group",
                        "n" + number,
                        Members.address(peer),
                        "client",
                        Long.MAX_VALUE / 2,
                        false,
                        "FOLLOWER",
                        1,
                        "",
                        FormatLevel.NEWEST,
                        FormatLevel.OLDEST));
    }

    /** Makes the node respond to nothing. */
    void isDown(int number) {
        responding.remove(peer(number));
        states.remove(peer(number));
    }

    /** Makes the node respond to its leader's heartbeats, but not to queries. */
    void isSlow(int number) {
        states.remove(peer(number));
    }

    void committedTo(long index) {
        committed = index;
    }

    /** A change was begun and is not committed yet. */
    void changes() {
        index = committed + 1;
    }

    /** The change after {@code before} others fails. */
    void failsAfter(int before) {
        for (int i = 0; i < before; i++) {
            failures.add(Status.OK());
        }
        failures.add(new Status(RaftError.ECATCHUP, "it was made to fail"));
    }

    /** Keeps the change after {@code before} others pending until it {@link #ends}. */
    void lastsAfter(int before) {
        failsAfter(before);
        failures.removeLast();
        failures.add(new Status(RaftError.ETIMEDOUT, "no outcome yet"));
    }

    /** The change that lasted is made. */
    void ends() {
        Objects.requireNonNull(pending, "no change lasts").run();
        pending = null;
    }

    /** Stands in for {@code askPeer}. A response has the node's name. */
    public Optional<PeerStateReply> ask(PeerId peer) {
        Optional<PeerStateReply> state = Optional.ofNullable(states.get(peer));
        state.ifPresent(result -> members.heard(peer, result.nodeId()));
        return state;
    }

    String voters() {
        return names(configuration.listPeers());
    }

    String learners() {
        return names(configuration.listLearners());
    }

    private String names(Iterable<PeerId> peers) {
        List<String> names = new ArrayList<>();
        peers.forEach(peer -> names.add("n" + peer.getPort()));
        names.sort(null);
        return String.join(" ", names);
    }

    @Override
    public Status addLearner(PeerId peer) {
        return change("+learner", peer, next -> next.addLearner(peer));
    }

    @Override
    public Status removeLearner(PeerId peer) {
        return change("-learner", peer, next -> next.removeLearner(peer));
    }

    @Override
    public Status addVoter(PeerId peer) {
        return change("+voter", peer, next -> next.addPeer(peer));
    }

    @Override
    public Status removeVoter(PeerId peer) {
        return change("-voter", peer, next -> next.removePeer(peer));
    }

    private Status change(String kind, PeerId peer, Consumer<Configuration> change) {
        if (isChanging()) {
            return new Status(RaftError.EBUSY, "another change lasts");
        }
        changes.add(kind + " n" + peer.getPort());
        Status outcome = failures.isEmpty() ? Status.OK() : failures.remove();
        if (outcome.isOk()) {
            make(change);
        } else if (outcome.getRaftError() == RaftError.ETIMEDOUT) {
            pending = () -> make(change);
        }
        return outcome;
    }

    private void make(Consumer<Configuration> change) {
        Configuration next = configuration.copy();
        change.accept(next);
        configuration = next;
        index++;
        committed = Math.max(committed, index);
    }

    @Override
    public boolean isChanging() {
        return pending != null;
    }

    @Override
    public void moveLogOn() {
        committed++;
    }

    @Override
    public List<PeerId> respondingVoters() {
        return configuration.getPeers().stream().filter(responding::contains).toList();
    }

    @Override
    public long committedIndex() {
        return committed;
    }
}
