package io.tidemark.raft.identity;

import io.tidemark.raft.rpc.HelloReply;
import io.tidemark.raft.start.StartCancelledException;
import io.tidemark.raft.start.Trouble;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Asks the peers for their cluster and this node's membership status. Accepts only the leader's response. */
final class ClusterEnquiry {

    private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

    private final IdentitySettings settings;
    private final PeerPoll peers;

    ClusterEnquiry(IdentitySettings settings, PeerPoll peers) {
        this.settings = settings;
        this.peers = peers;
    }

    /**
     * The leader's response.
     *
     * @param leaderId its node id
     * @param replaced the clusters that its cluster replaced; see {@link StoredIdentity}
     * @param standing this node's status in the committed configuration
     */
    record Response(
            String leaderId,
            String clusterId,
            SortedMap<String, BootstrapMember> bootstrapMembers,
            String replaced,
            int initialFormatLevel,
            Standing standing) {

        /** The identity of a node that joins the cluster. */
        StoredIdentity identity(String nodeId, String incarnation) {
            return new StoredIdentity(clusterId, nodeId, incarnation, bootstrapMembers, replaced, initialFormatLevel);
        }

        /** Whether this node is a voter. */
        boolean voter() {
            return standing == Standing.VOTER;
        }
    }

    /** Asks once; empty if no leader responded. */
    Optional<Response> askLeaderOnce() throws StartCancelledException {
        return leaderAmong(peers.askAll("").values());
    }

    /** Asks until a leader responds, without a timeout. */
    Response askLeader(String why) throws StartCancelledException {
        return askLeader(why, FOREVER).orElseThrow();
    }

    /** Asks until a leader responds; empty on timeout. */
    Optional<Response> askLeader(String why, Duration longest) throws StartCancelledException {
        long begun = System.nanoTime();
        while (true) {
            SortedMap<String, HelloReply> replies = peers.askAll("");
            Optional<Response> response = leaderAmong(replies.values());
            if (response.isPresent() || System.nanoTime() - begun >= longest.toNanos()) {
                return response;
            }
            peers.pause(why + ", no response from a leader yet: " + describe(replies));
        }
    }

    /** Asks until a leader responds; empty once no node that responds belongs to a cluster. */
    Optional<Response> askLeaderWhileClusterExists(String why) throws StartCancelledException {
        while (true) {
            SortedMap<String, HelloReply> replies = peers.askAll("");
            Optional<Response> response = leaderAmong(replies.values());
            if (response.isPresent()
                    || replies.values().stream().noneMatch(reply -> reply.kind() == HelloReply.FORMED)) {
                return response;
            }
            peers.pause(new Trouble.NoLeader(why, describe(replies)), "");
        }
    }

    private Optional<Response> leaderAmong(Collection<HelloReply> replies) {
        return replies.stream()
                .filter(reply -> reply.kind() == HelloReply.FORMED && reply.leading())
                .map(this::toResponse)
                .findFirst();
    }

    private Response toResponse(HelloReply reply) {
        SortedMap<String, BootstrapMember> bootstrapMembers = BootstrapMember.parse(reply.founders());
        return new Response(
                reply.nodeId(),
                reply.clusterId(),
                bootstrapMembers == null ? new TreeMap<>() : bootstrapMembers,
                reply.replaced(),
                reply.formatLevel(),
                isAmong(reply.voters())
                        ? Standing.VOTER
                        : isAmong(reply.learners()) ? Standing.LEARNER : Standing.NO_MEMBER);
    }

    private boolean isAmong(String addresses) {
        return Arrays.asList(addresses.split(",", -1))
                .contains(settings.address().toString());
    }

    private String describe(SortedMap<String, HelloReply> replies) {
        TreeSet<String> silent = new TreeSet<>(settings.peers().keySet());
        silent.removeAll(replies.keySet());
        return "silent=" + silent + " answering=" + replies.keySet();
    }
}
