package io.tidemark.raft.cluster;

import io.tidemark.raft.start.Trouble;
import io.tidemark.raft.start.Troubles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises a warning on the leader for followers and learners that are behind and apply nothing, whatever the cause. A lag
 * threshold would miss them on a quiet cluster. Runs on the shared timer and never blocks.
 */
public final class StalledFollowers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StalledFollowers.class);

    /** Checks, one per second, after which a follower is stalled. A clock would blame followers for a paused leader. */
    static final int CHECKS_MAX = 30;

    private static final String SUBJECT = "stalled-followers";

    private final Supplier<List<Lagging>> lagging;
    private final Troubles troubles;

    /** The number of consecutive checks that found each follower at its index. */
    private Map<Lagging, Integer> checksSeen = Map.of();

    private volatile List<String> reported = List.of();
    private @Nullable Future<?> checks;

    /** A member whose last reported applied index is below the leader's; 0 if it has not reported any. */
    public record Lagging(String nodeId, long appliedIndex) {}

    /** Creates the watch; {@code lagging} returns nothing while this node is not the leader. */
    public StalledFollowers(Supplier<List<Lagging>> lagging, Troubles troubles) {
        this.lagging = lagging;
        this.troubles = troubles;
    }

    public void start(ScheduledExecutorService timer) {
        checks = timer.scheduleWithFixedDelay(this::check, 1, 1, TimeUnit.SECONDS);
    }

    /** Returns the number of stalled followers. Thread-safe. */
    public int count() {
        return reported.size();
    }

    void check() {
        Map<Lagging, Integer> seen = new HashMap<>();
        lagging.get().forEach(follower -> seen.put(follower, checksSeen.getOrDefault(follower, 0) + 1));
        checksSeen = seen;
        List<String> stalled = seen.entrySet().stream()
                .filter(follower -> follower.getValue() > CHECKS_MAX)
                .map(follower -> follower.getKey().nodeId())
                .sorted()
                .toList();
        if (!stalled.equals(reported)) {
            report(stalled);
        }
    }

    private void report(List<String> stalled) {
        reported = stalled;
        if (stalled.isEmpty()) {
            troubles.withdraw(SUBJECT);
            return;
        }
        String line = troubles.line(new Trouble.FollowersStalled(stalled, CHECKS_MAX));
        LOG.warn("{}", line);
        troubles.report(SUBJECT, line);
    }

    @Override
    public void close() {
        if (checks != null) {
            checks.cancel(false);
        }
    }
}
