package io.tidemark.broker.wire;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The cluster that a broker uses, and the rule that chooses it. Immutable.
 *
 * <p>The cluster with the most listed nodes wins. A server of the chosen cluster keeps its vote while it is down, so an
 * outage does not hand the broker to a foreign node. A cluster that replaces the chosen one on its own servers, as after a
 * restore, inherits those votes.
 */
final class ClusterChoice {
    static final ClusterChoice NONE = new ClusterChoice("", Collections.emptySet());

    /** Empty if no cluster is chosen. */
    final String clusterId;

    /** The servers that count for the chosen cluster while they do not respond. */
    private final Set<String> servers;

    private ClusterChoice(String clusterId, Collection<String> servers) {
        this.clusterId = clusterId;
        this.servers = new TreeSet<>(servers);
    }

    /** Parses the result of {@link #text}, and ignores the servers that are no longer listed. */
    static ClusterChoice parse(String text, Collection<String> listed) {
        List<String> words = Arrays.asList(text.trim().split(" ", -1));
        return new ClusterChoice(
                words.get(0), words.stream().skip(1).filter(listed::contains).collect(Collectors.toList()));
    }

    String text() {
        return clusterId + " " + String.join(" ", servers);
    }

    /** Returns the choice after a survey. */
    ClusterChoice next(List<Vote> votes) {
        if (votes.isEmpty()) {
            return this;
        }
        String incumbent = incumbent(votes);
        Set<String> absent = new HashSet<>(servers);
        votes.forEach(vote -> absent.remove(vote.server));

        // Nodes count by name, because several entries can lead to one node.
        Map<String, Set<String>> voters = new HashMap<>();
        voters.put(incumbent, new HashSet<>(absent));
        for (Vote vote : votes) {
            boolean replaced = vote.node.clusterId.equals(clusterId);
            voters.computeIfAbsent(replaced ? incumbent : vote.node.clusterId, id -> new HashSet<>())
                    .add(vote.node.clusterId + " " + vote.node.name);
        }
        int most = voters.values().stream().mapToInt(Set::size).max().orElse(0);
        voters.values().removeIf(nodes -> nodes.size() < most);
        String winner = breakTie(voters.keySet(), incumbent, votes);
        if (winner.isEmpty()) {
            return NONE;
        }

        Set<String> own = winner.equals(incumbent) ? absent : new HashSet<>();
        boolean serves = serves(winner, votes);
        for (Vote vote : votes) {
            // While the winner has no leader, a server with another id may be the first node of its replacement.
            if (vote.node.clusterId.equals(winner)
                    || (!serves && winner.equals(incumbent) && servers.contains(vote.server))) {
                own.add(vote.server);
            }
        }
        return new ClusterChoice(winner, own);
    }

    /** Returns the chosen cluster or, if that has no leader, the one cluster that has a leader on its servers. */
    private String incumbent(List<Vote> votes) {
        Set<String> heirs = clusters(votes, vote -> vote.node.hasLeader && servers.contains(vote.server));
        return heirs.size() == 1 && !serves(clusterId, votes) ? heirs.iterator().next() : clusterId;
    }

    /** Returns "" if nothing tells the clusters apart. */
    private static String breakTie(Set<String> tied, String incumbent, List<Vote> votes) {
        Set<String> best = tied.size() == 1
                ? tied
                : clusters(votes, vote -> vote.hasOwnClaim && tied.contains(vote.node.clusterId));
        if (best.size() == 1) {
            return best.iterator().next();
        }
        return tied.contains(incumbent) ? incumbent : "";
    }

    private static boolean serves(String clusterId, List<Vote> votes) {
        return clusters(votes, vote -> vote.node.hasLeader).contains(clusterId);
    }

    private static Set<String> clusters(List<Vote> votes, Predicate<Vote> filter) {
        return votes.stream().filter(filter).map(vote -> vote.node.clusterId).collect(Collectors.toSet());
    }
}
