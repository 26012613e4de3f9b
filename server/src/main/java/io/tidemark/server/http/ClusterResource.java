package io.tidemark.server.http;

import io.tidemark.advice.Voters;
import io.tidemark.core.text.Words;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreFigures;
import io.tidemark.raft.StoreStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** {@code /api/v1/cluster}: the members as this node sees them, from cached values. */
final class ClusterResource implements HttpResource {

    private final OffsetStore store;
    private final LongSupplier certificatesEndMillis;
    private final Supplier<String> whyNotReady;

    ClusterResource(OffsetStore store, LongSupplier certificatesEndMillis, Supplier<String> whyNotReady) {
        this.whyNotReady = whyNotReady;
        this.store = store;
        this.certificatesEndMillis = certificatesEndMillis;
    }

    /**
     * @param node the name of the responding node
     * @param version the version that the responding node runs
     * @param leader the leader's name, or "" if none is known
     * @param ready as in {@code /health/ready}, like the next two. Behind a load balancer, that path may reach another node
     * @param blocked why no write can succeed although there is a leader, or ""
     */
    private record Cluster(
            String node,
            String version,
            String clusterId,
            String leader,
            long term,
            long positions,
            String tableHash,
            int formatLevel,
            long certificatesEndMillis,
            List<Member> members,
            boolean ready,
            String why,
            List<String> trouble,
            String blocked,
            String tolerance) {}

    /**
     * @param role "" if the member has not reported one
     * @param reachable whether the member has responded to this node in the last few seconds
     * @param behind the number of entries by which its applied index trails the most advanced member's
     * @param log the state of its log, by its own and the leader's warnings
     */
    private record Member(
            String name,
            String role,
            boolean voter,
            boolean reachable,
            long term,
            long applied,
            long behind,
            String clientAddress,
            String raftAddress,
            List<String> trouble,
            Voters.Log log) {}

    @Override
    public void get(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown();
        StoreStatus status = store.status();
        String why = whyNotReady.get();
        List<Member> members = members(status, store.figures());
        Voters voters = new Voters(members.stream()
                .filter(Member::voter)
                .map(member ->
                        new Voters.Voter(member.name, member.reachable ? member.role : "", member.log, member.behind))
                .toList());
        reply.json(
                200,
                new Cluster(
                        status.nodeId(),
                        BuildVersion.CURRENT,
                        status.clusterId(),
                        status.leaderId(),
                        status.term(),
                        status.table().positions(),
                        "%016x".formatted(status.table().hash()),
                        status.table().formatLevel(),
                        certificatesEndMillis.getAsLong(),
                        members,
                        why.isEmpty(),
                        why,
                        status.troubles(),
                        voters.whyNoWrites().map(Words::sentence).orElse(""),
                        voters.tolerance()));
    }

    private static List<Member> members(StoreStatus status, StoreFigures figures) {
        Map<String, StoreFigures.Peer> others = figures.others().stream()
                .collect(Collectors.toMap(StoreFigures.Peer::nodeId, Function.identity(), (one, same) -> one));
        // How far the most advanced member is ahead of this node.
        long ahead = Math.max(
                0,
                others.values().stream().mapToLong(peer -> -peer.behind()).max().orElse(0));
        StoreFigures.Peer leader = others.get(status.leaderId());
        List<String> leadersTrouble = leader == null ? status.troubles() : leader.troubles();
        List<Member> members = new ArrayList<>();
        for (StoreStatus.Member member : status.members()) {
            StoreFigures.Peer peer = others.get(member.nodeId());
            if (member.nodeId().equals(status.nodeId())) {
                members.add(member(
                        member,
                        status.role().name(),
                        true,
                        status.term(),
                        figures.appliedIndex(),
                        ahead,
                        status.troubles(),
                        leadersTrouble));
            } else if (peer != null) {
                members.add(member(
                        member,
                        peer.role(),
                        peer.reachable(),
                        peer.term(),
                        peer.appliedIndex(),
                        ahead + peer.behind(),
                        peer.troubles(),
                        leadersTrouble));
            } else {
                members.add(member(member, "", false, 0, 0, 0, List.of(), leadersTrouble));
            }
        }
        return members;
    }

    private static Member member(
            StoreStatus.Member member,
            String role,
            boolean reachable,
            long term,
            long applied,
            long behind,
            List<String> trouble,
            List<String> leadersTrouble) {
        return new Member(
                member.nodeId(),
                role,
                member.voter(),
                reachable,
                term,
                applied,
                behind,
                member.clientAddress(),
                member.raftAddress(),
                trouble,
                Voters.Log.of(member.nodeId(), trouble, leadersTrouble));
    }
}
