package io.tidemark.raft.identity;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.rpc.CallFailure;
import io.tidemark.raft.rpc.HelloReply;
import io.tidemark.raft.rpc.HelloRequest;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.raft.start.StartCancelledException;
import io.tidemark.raft.start.Trouble;
import io.tidemark.raft.start.Troubles;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls all peers in parallel with hello requests. The peers are the configured members and any members that they
 * report, because a joining node may be configured with a single member that is not the leader. Used by one thread at a
 * time; any thread may call {@link #cancel}.
 */
final class PeerPoll {

    private static final Logger LOG = LoggerFactory.getLogger(PeerPoll.class);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration BETWEEN_LINES = Duration.ofSeconds(10);

    /** The subject of the warning that says what the node is waiting for. */
    static final String WAITING = "waiting";

    private final IdentitySettings settings;
    private final RaftRpc rpc;
    private final Troubles troubles;
    private final CountDownLatch cancelled = new CountDownLatch(1);

    /** Members that the settings do not name. */
    private final Set<Endpoint> further = ConcurrentHashMap.newKeySet();

    private volatile List<Endpoint> membersTold = List.of();

    /** Why a configured peer gave no usable response to the last poll, by node id. */
    private final Map<String, String> problems = new ConcurrentSkipListMap<>();

    /** The peers whose problem is a timeout. */
    private final Set<String> timedOut = ConcurrentHashMap.newKeySet();

    private boolean hasOpenCalls;
    private long lastLineNanos = System.nanoTime() - BETWEEN_LINES.toNanos() + TimeUnit.SECONDS.toNanos(2);

    PeerPoll(IdentitySettings settings, RaftRpc rpc, Troubles troubles) {
        this.settings = settings;
        this.rpc = rpc;
        this.troubles = troubles;
    }

    /** Adds these members to future polls. */
    void askAlso(Collection<Endpoint> members) {
        members.stream()
                .filter(member -> !settings.members().containsValue(member))
                .forEach(further::add);
    }

    /** Returns the members that the peers reported in the last poll. */
    List<Endpoint> membersTold() {
        return membersTold;
    }

    /** Polls every peer once, and returns the responses by node id. */
    SortedMap<String, HelloReply> askAll(String incarnation) throws StartCancelledException {
        requireNotCancelled();
        HelloRequest request = new HelloRequest(settings.nodeId(), incarnation, settings.membersText());
        Map<String, HelloReply> replies = new ConcurrentSkipListMap<>();
        List<Endpoint> others = List.copyOf(further);
        CountDownLatch open = new CountDownLatch(settings.peers().size() + others.size());
        settings.peers()
                .forEach((nodeId, address) ->
                        ask(address, request, open, reply -> named(nodeId, address, reply, replies)));
        others.forEach(address -> ask(address, request, open, reply -> replies.putIfAbsent(reply.nodeId(), reply)));
        await(open, TIMEOUT);
        hasOpenCalls = open.getCount() > 0;
        replies.values().forEach(reply -> askAlso(reply.addresses()));
        membersTold = replies.values().stream()
                .flatMap(reply -> reply.addresses().stream())
                .distinct()
                .toList();
        return new TreeMap<>(replies);
    }

    /** Whether any peer has neither responded to the last poll nor refused it. */
    boolean hasTimedOut() {
        return hasOpenCalls || !timedOut.isEmpty();
    }

    private void ask(Endpoint address, HelloRequest request, CountDownLatch open, Consumer<HelloReply> onResponse) {
        var unused = rpc.call(address, request, HelloReply.class, TIMEOUT).whenComplete((reply, error) -> {
            if (error == null) {
                onResponse.accept(reply);
            } else {
                LOG.debug("no response from address={}", address, error);
                failed(address, error);
            }
            open.countDown();
        });
    }

    private void failed(Endpoint address, Throwable error) {
        settings.peers().forEach((nodeId, configured) -> {
            if (configured.equals(address)) {
                problems.put(nodeId, nodeId + " at " + address + ": " + CallFailure.reason(error));
                if (CallFailure.isTimeout(error)) {
                    timedOut.add(nodeId);
                } else {
                    timedOut.remove(nodeId);
                }
            }
        });
    }

    private void named(String nodeId, Endpoint address, HelloReply reply, Map<String, HelloReply> replies) {
        timedOut.remove(nodeId);
        if (reply.nodeId().equals(nodeId)) {
            problems.remove(nodeId);
            replies.put(nodeId, reply);
        } else {
            problems.put(nodeId, address + " responds as nodeId=" + reply.nodeId() + ", not as nodeId=" + nodeId);
        }
    }

    /**
     * Waits before the next poll.
     *
     * @param waitingFor the reason, which is raised as a warning and logged every 10 seconds
     */
    void pause(String waitingFor) throws StartCancelledException {
        String line = "waiting: " + waitingFor + (problems.isEmpty() ? "" : ", " + problems.values());
        troubles.report(WAITING, line);
        long now = System.nanoTime();
        if (now - lastLineNanos >= BETWEEN_LINES.toNanos()) {
            lastLineNanos = now;
            LOG.info("nodeId={} is {}", settings.nodeId(), line);
        }
        await(cancelled, PAUSE);
        requireNotCancelled();
    }

    /** Waits before the next poll, for something that an operator must do. The details follow the warning's line. */
    void pause(Trouble trouble, String details) throws StartCancelledException {
        pause(troubles.line(trouble) + details);
    }

    /** Makes the current poll and all later polls fail. */
    void cancel() {
        cancelled.countDown();
    }

    private void requireNotCancelled() throws StartCancelledException {
        if (cancelled.getCount() == 0) {
            throw new StartCancelledException();
        }
    }

    private static void await(CountDownLatch latch, Duration longest) throws StartCancelledException {
        try {
            boolean unused = latch.await(longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartCancelledException();
        }
    }
}
