package io.tidemark.broker.wire;

import io.tidemark.broker.settings.LineFile;
import io.tidemark.broker.settings.PluginSettings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Keeps all connections of a broker in one Tidemark cluster, even if {@code tidemarkServers} lists a node of another. It
 * repeats its {@link Survey} whenever a connection meets another cluster, and keeps its {@link ClusterChoice} in a file. A
 * request to the chosen cluster never waits for either. Thread-safe.
 */
public final class ClusterGuard {
    /** The shortest pause between surveys for a cluster that the last survey has already seen. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The pause between surveys while the servers that did not respond could still change the choice. */
    private static final long DOUBT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The pause between surveys otherwise. They find the servers that have joined the chosen cluster. */
    private static final long ROUTINE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final PluginSettings settings;
    final String brokerName;
    private final Predicate<String> isOwnAddress;
    private final LineFile file;
    private final Consumer<String> warnings;
    private final Set<String> listed;

    private final AtomicLong fastestNanos = new AtomicLong(Long.MAX_VALUE);

    // Accessed only by the thread of the current survey.
    private Set<String> warned = Collections.emptySet();
    private String saved;

    // Guarded by this.
    private ClusterChoice choice;
    private List<Vote> votes = Collections.emptyList();
    private long surveyedNanos = System.nanoTime();
    private long pauseNanos;
    private boolean surveying;
    private boolean awaitsVotes;

    /**
     * @param isOwnAddress whether the owner of a claim is this broker or its master
     * @param file keeps the choice across restarts; it need not exist
     */
    public ClusterGuard(
            PluginSettings settings,
            String brokerName,
            Predicate<String> isOwnAddress,
            Path file,
            Consumer<String> warnings) {
        this.settings = settings;
        this.brokerName = brokerName;
        this.isOwnAddress = isOwnAddress;
        this.file = new LineFile(file, "the Tidemark cluster is chosen again", warnings);
        this.warnings = warnings;
        listed = settings.servers.stream().map(NodeSocket::name).collect(Collectors.toSet());
        choice = ClusterChoice.parse(String.join("", this.file.read(1)), listed);
        saved = choice.text();
    }

    /** Starts the first survey. Waits for it if no cluster is chosen yet, so that it does not use up the attach timeout. */
    public synchronized void start() throws InterruptedIOException {
        surveyAfter(0);
        if (choice.clusterId.isEmpty()) {
            awaitVotes();
        }
    }

    /**
     * Checks a node before a request is sent to it. Waits for a survey if the node's cluster is new.
     *
     * @throws RejectedException if the node does not belong to the chosen cluster
     */
    synchronized void require(String server, NodeDescription node) throws IOException {
        if (node.clusterId.equals(choice.clusterId)) {
            surveyAfter(pauseNanos);
            return;
        }
        if (votes.stream()
                .anyMatch(vote ->
                        vote.node.clusterId.equals(node.clusterId) && (vote.node.hasLeader || !node.hasLeader))) {
            surveyAfter(PAUSE_NANOS);
        } else {
            surveyAfter(0);
            awaitVotes();
        }
        if (!node.clusterId.equals(choice.clusterId)) {
            throw new RejectedException("UNAVAILABLE", whyUnused(server, node, choice));
        }
    }

    /** Whether every listed server responded to the last survey, and all lead to the same node of a cluster that has more. */
    public synchronized boolean leadsToOneOfSeveralNodes() {
        return votes.size() >= listed.size()
                && votes.stream().allMatch(vote -> vote.node.hasPeers && vote.node.name.equals(votes.get(0).node.name));
    }

    /** Returns the shortest time in which a node has responded, which no load can shorten; 0 before the first response. */
    public long roundTripMillis() {
        long nanos = fastestNanos.get();
        return nanos == Long.MAX_VALUE ? 0 : TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    void responded(long nanos) {
        fastestNanos.accumulateAndGet(nanos, Math::min);
    }

    synchronized String clusterId() {
        return choice.clusterId;
    }

    private void surveyAfter(long nanos) {
        if (!surveying && System.nanoTime() - surveyedNanos >= nanos) {
            Thread thread = new Thread(this::survey, "tidemark-survey");
            thread.setDaemon(true);
            thread.start();
            surveying = true;
            awaitsVotes = true;
        }
    }

    private void awaitVotes() throws InterruptedIOException {
        try {
            while (awaitsVotes) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while asking tidemarkServers for their clusters");
        }
    }

    private void survey() {
        try {
            List<Vote> found = new Survey(settings, brokerName, isOwnAddress).run();
            ClusterChoice next = choose(found);
            Set<String> problems = new HashSet<>();
            found.stream()
                    .filter(vote -> !vote.node.clusterId.equals(next.clusterId))
                    .forEach(vote -> problems.add(whyUnused(vote.server, vote.node, next)));
            if (!next.text().equals(saved) && file.write(Collections.singleton(next.text()))) {
                saved = next.text();
            }
            problems.stream().filter(problem -> !warned.contains(problem)).forEach(warnings);
            warned = problems;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            surveyed();
        }
    }

    private synchronized ClusterChoice choose(List<Vote> found) {
        ClusterChoice next = choice.next(found);
        if (!choice.clusterId.isEmpty() && !next.clusterId.isEmpty() && !next.clusterId.equals(choice.clusterId)) {
            warnings.accept(
                    "tidemarkServers now leads to clusterId=" + next.clusterId + " instead of " + choice.clusterId
                            + "; unless Tidemark was restored or rebuilt, check that setting and the store's tidemark.cluster");
        }
        long agreeing = found.stream()
                .filter(vote -> vote.node.clusterId.equals(next.clusterId))
                .count();
        pauseNanos = 2 * agreeing > listed.size() ? ROUTINE_PAUSE_NANOS : DOUBT_PAUSE_NANOS;
        choice = next;
        votes = found;
        awaitsVotes = false;
        notifyAll();
        return next;
    }

    private synchronized void surveyed() {
        surveyedNanos = System.nanoTime();
        surveying = false;
        awaitsVotes = false;
        notifyAll();
    }

    private static String whyUnused(String server, NodeDescription node, ClusterChoice choice) {
        if (choice.clusterId.isEmpty()) {
            return server + " has clusterId=" + node.clusterId + ", but no Tidemark cluster has the most nodes in"
                    + " tidemarkServers, so the plug-in uses none; list only the nodes of one cluster";
        }
        return server + " is a node of another Tidemark cluster, with clusterId=" + node.clusterId + " instead of "
                + choice.clusterId + ", and is not used; remove it from tidemarkServers";
    }
}
