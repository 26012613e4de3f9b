package io.tidemark.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.tidemark.core.protocol.HostPort;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.NodeStatusBody.Member;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Requests the status of all servers concurrently, and of the leaders or all members that they name. Accessed only by
 * the network thread.
 *
 * <p>A slow node gets the whole time. But a host accepts connections even for a slow node, so once the leader has
 * responded, or most members that know no leader, a node that has not been reached gets only a tenth of that time.
 */
final class StatusSurvey {

    private final Route route;
    private final EventLoop loop;
    private final CompletableFuture<ClusterSurvey> result = new CompletableFuture<>();
    private final Map<ServerLink, NodeReport> reports = new LinkedHashMap<>();
    private final Map<ServerAddress, String> versions = new HashMap<>();
    private final Map<ServerAddress, ClusterSurvey.Failure> failures = new HashMap<>();
    private final Set<ServerLink> pending = new HashSet<>();
    private final boolean allMembers;
    private boolean started;
    private long deadlineNanos;
    private long graceNanos;
    private @Nullable ScheduledFuture<?> grace;

    StatusSurvey(Route route, EventLoop loop, boolean allMembers) {
        this.allMembers = allMembers;
        this.route = route;
        this.loop = loop;
    }

    /** Starts the survey. At the deadline it completes with the responses received so far. */
    void start(long deadlineNanos) {
        this.deadlineNanos = deadlineNanos;
        graceNanos = (deadlineNanos - System.nanoTime()) / 10;
        ScheduledFuture<?> deadline = loop.schedule(this::end, deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        CompletableFuture<ClusterSurvey> unused = result.whenComplete((status, failure) -> deadline.cancel(false));
        route.links().forEach(this::ask);
        started = true; // only now, so that an immediate response cannot finish the survey early
        endIfComplete();
    }

    /** Thread-safe. */
    CompletableFuture<ClusterSurvey> result() {
        return result;
    }

    private void ask(ServerLink link) {
        if (reports.keySet().stream().anyMatch(asked -> asked.address().equals(link.address()))) {
            return;
        }
        reports.put(link, late(link));
        pending.add(link);
        CompletableFuture<LeaderSearch.Found> unused = LeaderSearch.ask(
                        link, Math.max(1, deadlineNanos - System.nanoTime()))
                .whenComplete(FaultLog.logging((found, failure) -> {
                    reports.put(link, report(link.address(), found, failure));
                    if (failure != null) {
                        failures.put(link.address(), link.classify(failure));
                    }
                    if (found != null && !found.version().isEmpty()) {
                        versions.put(link.address(), found.version());
                    }
                    if (found != null && found.knowsLeader()) {
                        ServerLink leader = route.linkToLeader(found.status());
                        if (leader != null && !isKnown(found.status().leaderClient())) {
                            ask(leader);
                        }
                    }
                    if (found != null && allMembers) {
                        askMembers(found.status());
                    }
                    pending.remove(link);
                    endIfComplete();
                }));
    }

    private void askMembers(NodeStatusBody status) {
        for (Member member : status.members()) {
            // Without a cluster id, a node of another cluster at the member's address could not be recognized.
            if (!status.clusterId().isEmpty() && !isKnown(member.client())) {
                HostPort.parse(member.client())
                        .map(client ->
                                route.linkToMember(new ServerAddress(client.host(), client.port()), status.clusterId()))
                        .ifPresent(this::ask);
            }
        }
    }

    /** Returns whether a server has reported this client address; it may have been queried under another address. */
    private boolean isKnown(String client) {
        return statuses().stream().anyMatch(status -> status.client().equals(client));
    }

    private static NodeReport report(
            ServerAddress address, LeaderSearch.@Nullable Found found, @Nullable Throwable failure) {
        if (found != null) {
            return new NodeReport(address, Optional.of(found.status()), "");
        }
        Throwable cause = failure != null && failure.getCause() instanceof TidemarkException told ? told : failure;
        return new NodeReport(address, Optional.empty(), cause == null ? "" : String.valueOf(cause.getMessage()));
    }

    private static NodeReport late(ServerLink link) {
        return new NodeReport(link.address(), Optional.empty(), link.whyLate("no response in time"));
    }

    private void endIfComplete() {
        if (grace != null) {
            grace.cancel(false);
        }
        if (started && pending.stream().allMatch(this::isOtherNameOfGiven)) {
            end();
        } else if (isLeaderKnown()) {
            grace = loop.schedule(this::endIfRestUnreached, graceNanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Returns whether the responses show the leader, or that there is none. */
    private boolean isLeaderKnown() {
        List<NodeStatusBody> statuses = statuses();
        return statuses.stream().anyMatch(status -> status.role().equals("LEADER"))
                || statuses.stream().filter(status -> status.leader().isEmpty()).count()
                        > unheard().size();
    }

    private void endIfRestUnreached() {
        if (pending.stream().allMatch(link -> link.isUnreached() || isOtherNameOfGiven(link))) {
            end();
        }
    }

    private void end() {
        for (ServerLink link : pending) {
            reports.put(link, late(link));
            failures.put(link.address(), link.classify(new TimeoutException()));
        }
        List<NodeReport> nodes = reports.entrySet().stream()
                .filter(report -> !isOtherNameOfGiven(report.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        result.complete(new ClusterSurvey(new ClusterReport(new ClusterStatus(nodes, unheard()), versions), failures));
    }

    /** Returns whether this discovered address belongs to a server that has responded under a configured address. */
    private boolean isOtherNameOfGiven(ServerLink link) {
        String address = link.address().toString();
        return !link.isGiven()
                && reports.entrySet().stream()
                        .filter(other -> other.getKey().isGiven())
                        .flatMap(given -> given.getValue().status().stream())
                        .anyMatch(status -> status.client().equals(address));
    }

    private List<NodeStatusBody> statuses() {
        return reports.values().stream()
                .flatMap(report -> report.status().stream())
                .toList();
    }

    /** Returns the members without a response, using the membership of the most up-to-date node. */
    private List<Member> unheard() {
        List<NodeStatusBody> statuses = statuses();
        Set<String> heard = statuses.stream().map(NodeStatusBody::name).collect(Collectors.toSet());
        return statuses.stream()
                .max(Comparator.comparingLong(NodeStatusBody::term).thenComparingLong(NodeStatusBody::applied))
                .map(NodeStatusBody::members)
                .orElse(List.of())
                .stream()
                .filter(member -> !heard.contains(member.name()))
                .toList();
    }
}
