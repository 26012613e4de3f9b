package io.tidemark.raft.cluster;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.storage.ConfigurationHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The cluster's members: Raft's current configuration, which contains only addresses, and the nodes' names. The name
 * that a node reports itself takes precedence, then its name in the settings, then its address. Thread-safe.
 */
public final class Members {

    private final PeerId self;

    /** Names from the settings, which may lack nodes that were added later. */
    private final Map<PeerId, String> configured = new HashMap<>();

    /** Names that nodes have reported themselves, including former members. */
    private final Map<PeerId, String> heard = new ConcurrentHashMap<>();

    private volatile Supplier<Optional<ConfigurationHistory.Entry>> latest = Optional::empty;

    public Members(StoreSettings settings) {
        this(settings.nodeId(), settings.members());
    }

    public Members(String nodeId, List<MemberAddress> members) {
        for (MemberAddress member : members) {
            configured.put(new PeerId(member.endpoint(), 0), member.nodeId());
        }
        self = configured.entrySet().stream()
                .filter(member -> member.getValue().equals(nodeId))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    public PeerId self() {
        return self;
    }

    // ---- Names ----

    /** Records the name that a node has reported. */
    public void heard(PeerId peer, String nodeId) {
        heard.put(peer, nodeId);
    }

    /** Returns the peer's name, or its address if the name is unknown. */
    public String name(PeerId peer) {
        String own = heard.get(peer);
        return own == null ? configured.getOrDefault(peer, address(peer)) : own;
    }

    /** Returns the peer's address as text, which also stands in for an unknown name. */
    public static String address(PeerId peer) {
        return peer.getEndpoint().toString();
    }

    /** Finds a node by name or address. Searches the current members first, then all other known nodes. */
    public Optional<PeerId> peer(String nodeId) {
        return inForce(nodeId)
                .or(() -> known().filter(peer -> isCalled(peer, nodeId)).findFirst());
    }

    /** Finds a member of the current configuration by name or address. */
    public Optional<PeerId> inForce(String nodeId) {
        return listed().filter(peer -> isCalled(peer, nodeId)).findFirst();
    }

    /** Returns the error message for an unknown name. */
    public String unknown(String nodeId) {
        TreeSet<String> names = new TreeSet<>();
        Stream.concat(listed(), known()).map(this::name).forEach(names::add);
        return "node=" + nodeId + " is not known, expected one of " + names;
    }

    /** Whether this is the peer's name, or its address. */
    public boolean isCalled(PeerId peer, String nodeId) {
        return name(peer).equals(nodeId) || address(peer).equals(nodeId);
    }

    private Stream<PeerId> known() {
        return Stream.concat(heard.keySet().stream(), configured.keySet().stream());
    }

    // ---- The configuration ----

    /** Sets the source of the latest configuration. Call once, before the node starts. */
    public void follow(Supplier<Optional<ConfigurationHistory.Entry>> newest) {
        latest = newest;
    }

    /** Returns Raft's current configuration, committed or not; empty before the first one. */
    public Configuration inForce() {
        return latest.get().map(ConfigurationHistory.Entry::configuration).orElseGet(Configuration::new);
    }

    /**
     * Returns the addresses of the other voters and learners. A joining node takes them from its settings, because it needs a
     * connection to copy the snapshot that names them.
     */
    List<Endpoint> others() {
        return (inForce().isEmpty() ? configured.keySet().stream() : listed())
                .filter(peer -> !peer.equals(self))
                .map(PeerId::getEndpoint)
                .toList();
    }

    /**
     * Returns the log index of the current configuration or of the snapshot that contained it; 0 before the first one.
     */
    public long configurationIndex() {
        return latest.get().map(ConfigurationHistory.Entry::index).orElse(0L);
    }

    /** Returns the current configuration if it is committed at this index; empty while a change is in progress. */
    public Optional<Configuration> committed(long committedIndex) {
        return latest.get()
                .filter(entry -> entry.index() <= committedIndex)
                .map(ConfigurationHistory.Entry::configuration);
    }

    /** Whether this node is a voter. */
    public boolean isVoter() {
        return inForce().contains(self);
    }

    public boolean isLearner() {
        return inForce().getLearners().contains(self);
    }

    /** Whether the peer is a voter or a learner. */
    public boolean isMember(PeerId peer) {
        return listed().anyMatch(peer::equals);
    }

    /** Returns the current voters and learners. */
    public List<PeerId> peers() {
        return listed().toList();
    }

    /** Returns the addresses of the nodes in the settings. */
    List<Endpoint> configured() {
        return configured.keySet().stream().map(PeerId::getEndpoint).toList();
    }

    /** Returns the addresses of the current voters and learners. */
    public List<Endpoint> addresses() {
        return listed().map(PeerId::getEndpoint).toList();
    }

    /**
     * Lists the current members for display: voters first, then by name.
     *
     * @param clientAddress returns a peer's client address, or ""
     */
    public List<StoreStatus.Member> list(Function<PeerId, String> clientAddress) {
        Configuration now = inForce();
        List<StoreStatus.Member> members = new ArrayList<>();
        now.getPeers().forEach(peer -> members.add(member(peer, true, clientAddress)));
        now.getLearners().forEach(peer -> members.add(member(peer, false, clientAddress)));
        members.sort(
                Comparator.comparing(StoreStatus.Member::voter).reversed().thenComparing(StoreStatus.Member::nodeId));
        return List.copyOf(members);
    }

    private Stream<PeerId> listed() {
        Configuration now = inForce();
        return Stream.concat(now.getPeers().stream(), now.getLearners().stream());
    }

    private StoreStatus.Member member(PeerId peer, boolean voter, Function<PeerId, String> clientAddress) {
        return new StoreStatus.Member(name(peer), address(peer), voter, clientAddress.apply(peer));
    }
}
