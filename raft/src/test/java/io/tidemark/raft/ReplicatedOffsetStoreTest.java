package io.tidemark.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.write.RecordingCommit;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import io.tidemark.testkit.OwnThread;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Commits, reads and administration in a cluster of three stores. */
@Execution(ExecutionMode.CONCURRENT)
class ReplicatedOffsetStoreTest extends ThreeStores {

    private static final PositionKey KEY = PositionKey.of("", "topic", "group", 3);

    private static String commit(OffsetStore store, long offset) throws Exception {
        RecordingCommit commit = new RecordingCommit("commit", new Position(KEY, offset));
        store.commit(new OffsetCommit(List.of(new Position(KEY, offset))), commit);
        await().atMost(10, TimeUnit.SECONDS).until(() -> !commit.result().isEmpty());
        return commit.result();
    }

    private static long query(OffsetStore store) {
        CompletableFuture<Long> result = new CompletableFuture<>();
        store.query(new OffsetQuery(List.of(KEY), ReadConsistency.LINEARIZABLE), new QueryListener() {
            @Override
            public void completed(long revision, long[] offsets) {
                result.complete(offsets[0]);
            }

            @Override
            public void failed(StoreFailure failure) {
                result.completeExceptionally(new IllegalStateException(failure.toString()));
            }
        });
        return result.orTimeout(10, TimeUnit.SECONDS).join();
    }

    @Test
    void everyNodeConnectsToEveryOtherEvenAsAFollower() {
        leader();
        for (ReplicatedOffsetStore store : stores.values()) {
            for (MemberAddress member : members) {
                if (store(member.nodeId()) != store) {
                    await(store.status().nodeId() + " is connected to " + member)
                            .atMost(30, TimeUnit.SECONDS)
                            .until(() -> store.isConnected(new Endpoint(member.host(), member.port())));
                }
            }
        }
    }

    @Test
    void everyNodeLearnsEveryMembersClientAddress() {
        leader();
        for (OffsetStore store : stores.values()) {
            await(store.status().nodeId() + " knows every client address")
                    .atMost(30, TimeUnit.SECONDS)
                    .untilAsserted(() -> assertThat(store.status().members())
                            .extracting(StoreStatus.Member::clientAddress)
                            .containsExactly("n1:10911", "n2:10911", "n3:10911"));
        }
    }

    @Test
    void beforeTheFirstCommitThereIsNothingToBackUp() {
        assertThat(backUp(leader())).contains("nothing to back up yet");
    }

    @Test
    void aBackupWorksWithoutThePublishedFile() throws Exception {
        String node = leader();
        Path config = directory.resolve(node).resolve("config");
        Files.deleteIfExists(config);
        Files.createFile(config);
        assertThat(commit(store(node), 1)).startsWith("committed@");

        assertThat(backUp(node)).startsWith("read revision=");
    }

    @Test
    void aSnapshotWaitsUntilTheHistoryHasItsEvents() throws Exception {
        String node = leader();
        ReplicatedOffsetStore store = store(node);
        assertThat(commit(store, 1)).startsWith("committed@");
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        subscribersDone = resumed;
        CompletableFuture<String> backup;
        try {
            TableChange set = TableChange.set(List.of(new Position(PositionKey.of("", "t", "g", 0), 5)));
            change(store, set.by(new Author(ChangeKind.SET, "ops", "", "", 0, 0)))
                    .awaitRevision();
            backup = OwnThread.supply(() -> backUp(node));
            await().during(1, TimeUnit.SECONDS).until(() -> !backup.isDone());
        } finally {
            resumed.complete(true);
        }

        assertThat(backup.join()).startsWith("read revision=");
    }

    private String backUp(String node) {
        CompletableFuture<String> result = new CompletableFuture<>();
        store(node).beginCopy(new SnapshotPartListener() {
            @Override
            public void read(long revision, long fileBytes, byte[] part) {
                result.complete("read revision=" + revision);
            }

            @Override
            public void failed(StoreFailure failure) {
                result.complete(failure.remark());
            }
        });
        return result.orTimeout(30, TimeUnit.SECONDS).join();
    }

    @Test
    void everyNodeLearnsTheStateOfItsPeers() throws Exception {
        String leader = leader();
        assertThat(commit(store(leader), 1)).startsWith("committed@");
        for (ReplicatedOffsetStore store : stores.values()) {
            String self = store.status().nodeId();
            await(self + " hears the others")
                    .atMost(30, TimeUnit.SECONDS)
                    .untilAsserted(() -> assertThat(store.figures().others())
                            .hasSize(2)
                            .allSatisfy(other -> {
                                assertThat(other.nodeId()).isNotEqualTo(self);
                                assertThat(other.role())
                                        .isEqualTo(other.nodeId().equals(leader) ? "LEADER" : "FOLLOWER");
                                assertThat(other.reachable()).isTrue();
                                assertThat(other.behind()).isZero();
                                assertThat(other.appliedIndex())
                                        .isEqualTo(store.figures().appliedIndex());
                            }));
        }
    }

    @Test
    void commitThroughAnyNodeIsReadOnEveryNode() throws Exception {
        leader();
        long offset = 0;
        for (OffsetStore through : stores.values()) {
            offset++;
            assertThat(commit(through, offset)).startsWith("committed@");
            for (OffsetStore on : stores.values()) {
                assertThat(query(on)).isEqualTo(offset);
            }
        }
        OffsetCommit known = new OffsetCommit(List.of(new Position(KEY, 0)));
        OffsetCommit added = new OffsetCommit(
                List.of(new Position(KEY, 0), new Position(PositionKey.of("", "topic", "group", 4), 0)));
        for (OffsetStore on : stores.values()) {
            assertThat(on.addsBeyond(known, 1)).isFalse();
            assertThat(on.addsBeyond(added, 1)).isTrue();
            assertThat(on.addsBeyond(added, 2)).isFalse();
        }
    }

    @Test
    void stoppedLeaderTransfersLeadershipAndCatchesUpOnRestart() throws Exception {
        String first = leader();
        assertThat(commit(store(first), 10)).startsWith("committed@");
        store(first).close();
        stores.remove(first);
        String second = leader();
        assertThat(second).isNotEqualTo(first);
        assertThat(commit(store(second), 11)).startsWith("committed@");

        stores.put(first, open(first, false));
        // A read waits for requestParkMillis only, and the node may first have to install the leader's snapshot.
        awaitCaughtUp(store(first), store(second));
        assertThat(query(store(first))).isEqualTo(11);
    }

    @Test
    void snapshotIsPublishedAndAllReplicasAgree() throws Exception {
        leader();
        for (int i = 1; i <= 50; i++) {
            assertThat(commit(store("n1"), i)).startsWith("committed@");
        }
        for (String node : stores.keySet()) {
            Path published = directory.resolve(node).resolve("config/consumerOffset.json");
            await().atMost(30, TimeUnit.SECONDS)
                    .until(() -> Files.exists(published)
                            && Files.readString(published).contains("\"3\":50"));
        }
        await().until(() -> stores.values().stream()
                        .map(store -> store.status().table())
                        .distinct()
                        .count()
                == 1);
    }

    @Test
    void leadershipIsTransferredToTheRequestedNode() {
        String first = leader();
        String target = first.equals("n1") ? "n2" : "n1";
        CompletableFuture<String> done = new CompletableFuture<>();
        store(first).administer(new AdminRequest.TransferLeadership(target), new AdminListener() {
            @Override
            public void completed(boolean all, String remark) {
                done.complete(remark);
            }

            @Override
            public void failed(StoreFailure failure) {
                done.completeExceptionally(new IllegalStateException(failure.toString()));
            }
        });
        assertThat(done.orTimeout(10, TimeUnit.SECONDS).join()).contains(target);
        assertThat(leader()).isEqualTo(target);
    }
}
