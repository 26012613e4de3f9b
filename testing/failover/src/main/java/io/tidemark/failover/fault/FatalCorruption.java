package io.tidemark.failover.fault;

import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.disk.FileDamage;
import io.tidemark.testkit.disk.LogDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The first rounds of F16: corruption that a node must detect in every case, so a successful start fails the round. */
final class FatalCorruption {

    private static final List<FileDamage> OF_SNAPSHOT =
            List.of(FileDamage.MISSING, FileDamage.TRUNCATED, FileDamage.ONE_DIGIT_CHANGED);

    static final int ROUNDS = LogDamage.values().length + OF_SNAPSHOT.size();

    private final Deque<LogDamage> ofLog = new ArrayDeque<>(List.of(LogDamage.values()));
    private final Deque<FileDamage> ofSnapshot = new ArrayDeque<>(OF_SNAPSHOT);

    boolean hasNext() {
        return !ofLog.isEmpty() || !ofSnapshot.isEmpty();
    }

    /** Corrupts the follower's files in the next way, requires that it does not start, and replaces it. */
    void strikeNext(Round round, ClusterNode follower) throws Exception {
        if (ofLog.isEmpty()) {
            corruptSnapshot(round, follower, ofSnapshot.remove());
        } else {
            corruptLog(round, follower, ofLog.remove());
        }
    }

    /** Clients of the other nodes must see no error, during the replacement either. */
    private static void corruptLog(Round round, ClusterNode node, LogDamage corruption) throws Exception {
        ElectionWatch elections = ElectionWatch.begin(round);
        round.faultBegins();
        int code = node.stop();
        round.require(code == 0, node + " stopped with code " + code);
        round.prove("log of %s, %s".formatted(node, corruption.corrupt(node.raftLog(), round.random())));

        UnstartableVoter voter = new UnstartableVoter(round, node);
        voter.requireCorrupt(node.raftLog());
        Pattern error = corruption.error(node.raftLog());
        round.require(error.matcher(node.output()).find(), node + " did not print: " + error);
        voter.bringBack();
        elections.requireNoErrors(0, node);
    }

    /** All nodes are killed first, so the other two have to elect a leader without this one. */
    private static void corruptSnapshot(Round round, ClusterNode node, FileDamage corruption) throws Exception {
        node.awaitSnapshotBeyond(0);
        round.faultBegins();
        LastWords.killAll(round);
        Path snapshot = node.raftSnapshot();
        corruption.corrupt(snapshot, round.random());
        Optional<String> corrupt = content(snapshot);
        round.prove("all nodes were killed; Raft snapshot of %s: %s".formatted(node, corruption));

        round.cluster().others(node).forEach(ClusterNode::start);
        UnstartableVoter voter = new UnstartableVoter(round, node);
        voter.requireCorrupt(snapshot);
        round.require(content(snapshot).equals(corrupt), node + " changed the corrupt " + snapshot);
        voter.bringBack();
    }

    private static Optional<String> content(Path file) throws IOException {
        return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
    }
}
