package io.tidemark.raft.forward;

import static io.tidemark.raft.write.RecordingCommit.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.ConnectionFailureException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreObserver;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.rpc.ForwardReply;
import io.tidemark.raft.rpc.ForwardRequest;
import io.tidemark.raft.write.CommitBatchBuilder;
import io.tidemark.raft.write.OffsetCommitBatcher;
import io.tidemark.raft.write.OffsetCommitBatcher.BatchLimits;
import io.tidemark.raft.write.ProposalRoute;
import io.tidemark.raft.write.ProposedBatch;
import io.tidemark.raft.write.RecordingCommit;
import io.tidemark.raft.write.TableCapacity;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.command.CommitOffsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A follower and a leader with all the code between them. A simulated network loses connections and responses, and a
 * simulated log rejects entries and changes its term, all at random.
 */
class ForwardedStreamTest {

    private static final PeerId LEADER = new PeerId("127.0.0.1", 1);
    private static final int COMMITS = 4000;

    private final List<Throwable> faults = Collections.synchronizedList(new ArrayList<>());
    private final List<Long> log = Collections.synchronizedList(new ArrayList<>());
    private final ExecutorService wire = Executors.newSingleThreadExecutor();
    private final ExecutorService logThread = Executors.newSingleThreadExecutor();

    private final Leadership leaderSide = new Leadership();
    private final Leadership followerSide = new Leadership();

    @AfterEach
    void stop() {
        wire.shutdownNow();
        logThread.shutdownNow();
    }

    private OffsetCommitBatcher batcher(Leadership leadership, ProposalRoute ownLog, ProposalRoute toLeader) {
        OffsetTable table = new OffsetTable();
        return new OffsetCommitBatcher(
                new BatchLimits(4, COMMITS * 2L, 1 << 26, Duration.ofSeconds(30), Duration.ofMillis(100)),
                new CommitBatchBuilder(
                        16,
                        new TableCapacity(table, 1000, Long.MAX_VALUE),
                        table,
                        () -> 0,
                        () -> false,
                        new StoreFailure(FailureKind.NO_SPACE, "full")),
                ownLog,
                toLeader,
                leadership,
                System::nanoTime,
                new StoreObserver() {},
                Runnable::run,
                faults::add);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void commitsOfOneSenderAreAppliedInTheirOrderOrNotAtAll(long seed) throws InterruptedException {
        Random random = new Random(seed);
        Random onTheWire = new Random(seed + 1000);
        Random inTheLog = new Random(seed + 2000);
        OffsetCommitBatcher leader = batcher(leaderSide, batch -> append(batch, inTheLog), batch -> {
            throw new AssertionError("the leader forwards nothing");
        });
        ForwardedCommitReceiver receiver = new ForwardedCommitReceiver("group", leaderSide::view, leader);
        CommitForwarder forwarder = new CommitForwarder(
                "group",
                "n2",
                (to, request) -> send(to, request, receiver, onTheWire),
                followerSide::view,
                peer -> "n1",
                0);
        OffsetCommitBatcher follower = batcher(
                followerSide,
                batch -> {
                    throw new AssertionError("the follower has no log to propose to");
                },
                forwarder);
        leader.start();
        follower.start();
        long term = changeLeader(1);

        List<RecordingCommit> commits = new ArrayList<>();
        for (int i = 1; i <= COMMITS; i++) {
            RecordingCommit commit = new RecordingCommit("commit " + i, position("topic", 0, i));
            commits.add(commit);
            follower.submit(commit.pending(follower.deadlineFromNow()));
            if (i % 100 == 0) {
                RecordingCommit paced = commits.get(i - 100);
                await().pollInterval(1, TimeUnit.MILLISECONDS)
                        .until(() -> !paced.result().isEmpty());
            }
            if (random.nextInt(200) == 0) {
                term = changeLeader(term + 1);
            }
        }
        await().atMost(60, TimeUnit.SECONDS)
                .until(() ->
                        commits.stream().noneMatch(commit -> commit.result().isEmpty()));
        follower.close();
        leader.close();

        assertThat(faults).as("seed=%d", seed).isEmpty();
        assertThat(log).as("seed=%d", seed).isSorted().doesNotHaveDuplicates();
        assertThat(commits)
                .as("seed=%d", seed)
                .anyMatch(commit -> commit.result().startsWith("committed"));
        for (int i = 1; i <= COMMITS; i++) {
            String result = commits.get(i - 1).result();
            if (result.startsWith("committed")) {
                long revision = Long.parseLong(result.substring("committed@".length()));
                assertThat(log.get((int) revision - 1))
                        .as("seed=%d commit %d", seed, i)
                        .isGreaterThanOrEqualTo(i);
            } else {
                // BUSY is a final rejection, because a later commit may be in the log already.
                assertThat(result).as("seed=%d commit %d", seed, i).isIn("OUTCOME_UNKNOWN", "BUSY");
                if (result.equals("BUSY")) {
                    assertThat(log).as("seed=%d commit %d was refused", seed, i).doesNotContain((long) i);
                }
            }
        }
    }

    private long changeLeader(long term) {
        followerSide.lose();
        leaderSide.lose();
        leaderSide.lead(term);
        followerSide.follow(LEADER, term);
        return term;
    }

    /** Appends in the order of the calls, in the batch's term only, as a Raft node does. */
    private void append(ProposedBatch batch, Random random) {
        int fate = random.nextInt(40);
        logThread.execute(() -> {
            if (fate < 2) {
                batch.returned();
            } else if (leaderSide.view().term() != batch.term()) {
                batch.lost("stepped down");
            } else {
                ((CommitOffsets) batch.command()).forEach((row, queueId, offset) -> log.add(offset));
                if (fate == 2) {
                    batch.lost("appended, and then not known by the test");
                } else {
                    batch.applied(log.size(), 1);
                }
            }
        });
    }

    private CompletableFuture<ForwardReply> send(
            Endpoint to, ForwardRequest request, ForwardedCommitReceiver receiver, Random random) {
        assertThat(to).isEqualTo(LEADER.getEndpoint());
        CompletableFuture<ForwardReply> result = new CompletableFuture<>();
        int fate = random.nextInt(60);
        if (fate == 0) {
            result.completeExceptionally(new ConnectionFailureException("refused by the test"));
            return result;
        }
        wire.execute(() -> {
            if (fate == 1) {
                result.completeExceptionally(new RemotingException("lost on the way by the test"));
                return;
            }
            receiver.receive(request, reply -> {
                if (fate == 2) {
                    result.completeExceptionally(new RemotingException("the reply was lost by the test"));
                } else {
                    result.complete(reply);
                }
            });
        });
        return result;
    }
}
