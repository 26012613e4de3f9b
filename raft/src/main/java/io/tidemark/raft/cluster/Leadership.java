package io.tidemark.raft.cluster;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.StoreStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The current leader, as last reported by the state machine's callbacks. Only the state machine's thread writes it, and
 * any thread reads it. JRaft's {@code isLeader} is not used, because it takes the node's lock and returns true before
 * the entries of earlier terms are applied.
 */
public final class Leadership {

    /** The view when no leader is known. */
    private static final View NONE = new View(StoreStatus.Role.CANDIDATE, null, 0);

    private final List<Consumer<View>> watchers = new ArrayList<>();

    private final Object changes = new Object();

    /** Written under {@link #changes}. */
    private volatile View view = NONE;

    /**
     * An immutable view of leadership.
     *
     * @param role LEADER, FOLLOWER (a leader is known) or CANDIDATE (no leader is known)
     * @param leader the leader's address; null if there is no leader or this node is the leader
     * @param term the leader's term, or the last known term if there is no leader
     */
    public record View(StoreStatus.Role role, @Nullable PeerId leader, long term) {

        public boolean isLeader() {
            return role == StoreStatus.Role.LEADER;
        }

        public boolean hasLeader() {
            return role != StoreStatus.Role.CANDIDATE;
        }

        /** Whether this node follows a leader that it can forward to. */
        public boolean isFollower() {
            return role == StoreStatus.Role.FOLLOWER;
        }

        public PeerId leaderPeer() {
            return Objects.requireNonNull(leader, "leader");
        }
    }

    public View view() {
        return view;
    }

    /** Waits until the view matches or the timeout expires, and returns the latest view. */
    public View await(Predicate<View> wanted, Duration timeout) throws InterruptedException {
        synchronized (changes) {
            long until = System.nanoTime() + timeout.toNanos();
            long leftMillis = timeout.toMillis();
            while (!wanted.test(view) && leftMillis > 0) {
                changes.wait(leftMillis);
                leftMillis = TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime());
            }
            return view;
        }
    }

    /** Adds a watcher, which runs on the state machine's thread. Must be called before the node starts. */
    public void watch(Consumer<View> watcher) {
        watchers.add(watcher);
    }

    public void lead(long term) {
        change(new View(StoreStatus.Role.LEADER, null, term));
    }

    public void follow(PeerId leader, long term) {
        change(new View(StoreStatus.Role.FOLLOWER, leader, term));
    }

    public void lose() {
        change(new View(StoreStatus.Role.CANDIDATE, null, view.term()));
    }

    private void change(View next) {
        synchronized (changes) {
            view = next;
            changes.notifyAll();
        }
        watchers.forEach(watcher -> watcher.accept(next));
    }
}
