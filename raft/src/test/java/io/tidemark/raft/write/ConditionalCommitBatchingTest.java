package io.tidemark.raft.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import io.tidemark.raft.forward.CommitForwarder;
import io.tidemark.raft.rpc.ForwardReply;
import io.tidemark.raft.rpc.ForwardRequest;
import io.tidemark.table.command.ConditionalPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An unmet condition is a normal outcome, and must not hold up other writes. */
class ConditionalCommitBatchingTest extends BatcherFixture {

    private static final StoreFailure UNMET = new StoreFailure(FailureKind.CONDITION_FAILED, "unmet");

    private RecordingChange commitIf() {
        RecordingChange listener = new RecordingChange();
        ConditionalPosition position = new ConditionalPosition(new Position(new PositionKey("t@g", 0), 2), 1);
        batcher.submit(
                PendingChange.of(TableChange.commitIf(List.of(position), null), listener, batcher.deadlineFromNow()));
        return listener;
    }

    @Test
    void theWindowDoesNotDrain() throws InterruptedException {
        restart(8, 1_000, 1_000);
        leadership.lead(1);
        RecordingChange conditional = commitIf();
        ProposedBatch first = next(ownLog);
        commit("in flight", "topic", 1);
        next(ownLog);

        first.failed(UNMET);
        commit("later", "topic", 2);

        assertThat(conditional.result()).isEqualTo("CONDITION_FAILED");
        assertThat(offsets(next(ownLog).command())).containsExactly(2L);
    }

    @Test
    void aFollowerContinuesItsStream() throws InterruptedException {
        List<ForwardRequest> sent = new ArrayList<>();
        CommitForwarder forwarder = new CommitForwarder(
                "group",
                "n2",
                (leader, request) -> {
                    sent.add(request);
                    return CompletableFuture.completedFuture(
                            ForwardReply.rejected(UNMET.kind().name(), UNMET.remark()));
                },
                leadership::view,
                leader -> "n1",
                1);
        leadership.follow(OTHER, 3);

        for (int i = 0; i < 2; i++) {
            RecordingChange conditional = commitIf();
            forwarder.propose(next(forwarded));
            assertThat(conditional.result()).isEqualTo("CONDITION_FAILED");
        }

        assertThat(sent).extracting(ForwardRequest::sequence).containsExactly(0L, 1L);
    }
}
