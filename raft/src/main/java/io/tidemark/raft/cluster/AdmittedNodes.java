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
 * The nodes that may send Raft requests to this node when TLS identifies the sender. These are the current members and,
 * for a grace period, removed members whose last requests may be in flight.
 *
 * <p>A node that was offline may not know about new members, including its leader. Until it is a voter with a leader
 * that it knows as a member, it also admits the members that other nodes have reported. Thread-safe.
 */
public final class AdmittedNodes implements Supplier<Collection<Endpoint>> {

    /**
     * How long a removed member stays admitted. Longer than any commit that it forwarded before its removal can take.
     */
    static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    private final Members members;
    private final Leadership leadership;
    private final Supplier<List<Endpoint>> reported;
    private final LongSupplier nanoClock;

    /** The time at which each node was last seen in the configuration. */
    private final Map<Endpoint, Long> inForce = new ConcurrentHashMap<>();

    /** Creates the list; {@code told} supplies the members that other nodes have reported. */
    public AdmittedNodes(
            Members members, Leadership leadership, Supplier<List<Endpoint>> reported, LongSupplier nanoClock) {
        this.members = members;
        this.leadership = leadership;
        this.reported = reported;
        this.nanoClock = nanoClock;
    }

    @Override
    public Collection<Endpoint> get() {
        long now = nanoClock.getAsLong();
        members.addresses().forEach(member -> inForce.put(member, now));
        inForce.values().removeIf(seen -> now - seen > GRACE_PERIOD.toNanos());
        if (knowsItsLeader()) {
            return inForce.keySet();
        }
        List<Endpoint> admitted = new ArrayList<>(inForce.keySet());
        admitted.addAll(admitted.isEmpty() ? members.configured() : List.of());
        admitted.addAll(reported.get());
        return admitted;
    }

    private boolean knowsItsLeader() {
        Leadership.View view = leadership.view();
        return members.isVoter() && (view.isLeader() || (view.isFollower() && members.isMember(view.leaderPeer())));
    }
}
