package io.tidemark.raft.cluster;

import com.alipay.sofa.jraft.util.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The nodes that may speak Raft with this one, where certificates tell who asks: the members of the configuration in force,
 * and for a moment those that were, whose last requests are under way.
 *
 * <p>A node that was away may have missed that others came, its leader among them. Until the leader that it votes under is a
 * member that it knows, it also listens to those whom the nodes told of that it has asked. Any thread.
 */
public final class AdmittedNodes implements Supplier<Collection<Endpoint>> {

    /** Longer than a commit may take that a node has forwarded before it was removed. */
    static final Duration FAREWELL = Duration.ofSeconds(10);

    private final Members members;
    private final Leadership leadership;
    private final Supplier<List<Endpoint>> told;
    private final LongSupplier nanoClock;

    /** When each was last seen in force. */
    private final Map<Endpoint, Long> inForce = new ConcurrentHashMap<>();

    /** @param told the members by the word of other nodes */
    public AdmittedNodes(
            Members members, Leadership leadership, Supplier<List<Endpoint>> told, LongSupplier nanoClock) {
        this.members = members;
        this.leadership = leadership;
        this.told = told;
        this.nanoClock = nanoClock;
    }

    @Override
    public Collection<Endpoint> get() {
        long now = nanoClock.getAsLong();
        members.addresses().forEach(member -> inForce.put(member, now));
        inForce.values().removeIf(seen -> now - seen > FAREWELL.toNanos());
        if (knowsItsLeader()) {
            return inForce.keySet();
        }
        List<Endpoint> admitted = new ArrayList<>(inForce.keySet());
        admitted.addAll(admitted.isEmpty() ? members.configured() : List.of());
        admitted.addAll(told.get());
        return admitted;
    }

    private boolean knowsItsLeader() {
        Leadership.View view = leadership.view();
        return members.isVoter() && (view.isLeader() || (view.isFollower() && members.isMember(view.leaderPeer())));
    }
}
