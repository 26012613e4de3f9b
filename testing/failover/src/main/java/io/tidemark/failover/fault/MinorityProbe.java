package io.tidemark.failover.fault;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.MalformedFrameException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.wire.RawClient;
import io.tidemark.testkit.wire.WireRequests;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that a node without a majority responds as docs/reference/consistency.md promises. */
final class MinorityProbe implements AutoCloseable {

    /** Commits per burst. Each is followed by three linearizable reads. */
    private static final int COMMITS = 20;

    private static final PositionKey NEVER_COMMITTED = PositionKey.of("", "minority", "never-committed", 0);

    private final Round round;
    private final ClusterNode node;
    private final RawClient client;
    private final WireRequests requests = new WireRequests();

    /** What the node has applied, and so what its stale reads return. */
    private final Witness applied;

    /** The positions of commits that were definitely rejected. */
    private final List<PositionKey> rejected = new ArrayList<>();

    private Witness newest;

    /** Commits a position and connects to the node, which still has a majority. */
    MinorityProbe(Round round, ClusterNode node) throws IOException {
        this.round = round;
        this.node = node;
        this.applied = Witness.commit(round, node);
        this.newest = applied;
        applied.requireReadThrough(round, List.of(node));
        this.client = WireRequests.connect(node);
    }

    /** Overwrites the position on the majority, so that the node's copy is out of date. */
    void advanceOn(List<ClusterNode> majority) {
        newest = applied.advance(majority.get(0));
        newest.requireReadThrough(round, majority);
    }

    /** Requires that the node rejects commits and linearizable reads in time and serves stale reads; returns a summary. */
    String requireRejections() throws IOException, MalformedFrameException {
        // During the first burst the node may not have noticed yet that it is alone.
        Duration first = requireRejected(true);
        requireStaleReads();
        Duration second = requireRejected(false);
        requireStaleReads();
        return "rejected two bursts of requests in %d and %d ms (%d of %d commits definitely), and served stale reads"
                .formatted(first.toMillis(), second.toMillis(), rejected.size(), 2 * COMMITS);
    }

    /** Requires that every node has the acknowledged commit and none of the rejected ones. Needs a majority. */
    void requireKept() {
        newest.requireReadThrough(round, round.cluster().nodes());
        if (rejected.isEmpty()) {
            return;
        }
        for (ClusterNode reader : round.cluster().nodes()) {
            List<Optional<Long>> offsets = Patiently.untilResponse(
                            reader, connection -> connection.query(rejected, Consistency.LINEARIZABLE))
                    .offsets();
            round.require(
                    offsets.stream().allMatch(Optional::isEmpty),
                    "%s has applied rejected commits: %s".formatted(reader, offsets));
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
    }

    /** Sends one pipelined burst and checks its responses; returns how long the last one took. */
    private Duration requireRejected(boolean outcomeMayBeUnknown) throws IOException, MalformedFrameException {
        String group = "rejected-" + Long.toHexString(round.random().nextLong());
        Map<Integer, PositionKey> commits = new HashMap<>();
        List<RemotingCommand> burst = new ArrayList<>();
        for (int i = 0; i < COMMITS; i++) {
            Position position = new Position(PositionKey.of("", "minority", group, i), i);
            RemotingCommand commit = i % 2 == 0 ? requests.commit(position) : requests.commitBatch(position);
            commits.put(commit.opaque(), position.key());
            burst.add(commit);
            burst.add(requests.query(applied.key()));
            burst.add(requests.query(NEVER_COMMITTED));
            burst.add(requests.queryBatch(applied.key(), NEVER_COMMITTED));
        }
        long began = System.nanoTime();
        for (RemotingCommand request : burst) {
            client.send(request);
        }
        List<RemotingCommand> wrong = new ArrayList<>();
        for (int i = 0; i < burst.size(); i++) {
            RemotingCommand response = client.receive();
            PositionKey committed = commits.get(response.opaque());
            if (response.code() == ResponseCode.SERVICE_NOT_AVAILABLE) {
                Optional.ofNullable(committed).ifPresent(rejected::add);
            } else if (committed == null || !outcomeMayBeUnknown || response.code() != ResponseCode.OUTCOME_UNKNOWN) {
                wrong.add(response);
            }
        }
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        round.require(
                wrong.isEmpty(),
                "%s did not reject %d requests without a majority; the first response: %s"
                        .formatted(node, wrong.size(), wrong.stream().findFirst()));
        round.requireResponseInTime(took, "the rejection of a request");
        return took;
    }

    private void requireStaleReads() throws IOException, MalformedFrameException {
        RemotingCommand known = client.call(requests.query(applied.key(), Consistency.STALE));
        round.require(
                applied.isIn(known) && isStale(known),
                "a stale read returned %s, expected %s labelled as stale".formatted(known, applied.position()));
        RemotingCommand missing = client.call(requests.query(NEVER_COMMITTED, Consistency.STALE));
        round.require(
                missing.code() == ResponseCode.STALE_NOT_FOUND && isStale(missing),
                "a stale read of a missing position returned %s, expected STALE_NOT_FOUND".formatted(missing));
    }

    private static boolean isStale(RemotingCommand response) {
        return "true".equals(response.extFields().get("stale"));
    }
}
