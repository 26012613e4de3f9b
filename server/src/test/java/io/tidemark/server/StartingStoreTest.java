package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.CommitListener;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.OffsetQuery;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.QueryListener;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.TableListener;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.remoting.FakeOffsetStore;
import io.tidemark.table.FrozenOffsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StartingStoreTest {

    @Test
    void statusReportsTheReasonForWaiting() {
        Troubles troubles = new Troubles();
        StartingStore store = new StartingStore("n1", troubles, Runnable::run);
        assertThat(store.status().troubles()).containsExactly("the node is starting");

        troubles.report("waiting", "waiting: to bootstrap a cluster, no response yet from [n2]");

        StoreStatus status = store.status();
        assertThat(status.role()).isEqualTo(StoreStatus.Role.CANDIDATE);
        assertThat(status.troubles())
                .containsExactly("the node is starting", "waiting: to bootstrap a cluster, no response yet from [n2]");
    }

    @Test
    void anOpenStoreServesOnlyStaleReadsUntilTheSettingsAreChecked() {
        try (FakeOffsetStore open = new FakeOffsetStore()) {
            StartingStore store = new StartingStore("n1", new Troubles(), Runnable::run);
            assertThat(result(store, ReadConsistency.STALE)).startsWith("the node is starting");

            store.opened(open, () -> new StoreFailure(FailureKind.UNAVAILABLE, "no leader"));
            assertThat(result(store, ReadConsistency.STALE)).isEqualTo("a table");
            assertThat(result(store, ReadConsistency.LINEARIZABLE)).isEqualTo("no leader");

            store.checked(open.history());
            assertThat(result(store, ReadConsistency.LINEARIZABLE)).isEqualTo("a table");
        }
    }

    @Test
    void commitsAndLinearizableQueriesAreRejectedOnlyAfterTheDelay() {
        List<Runnable> delayed = new ArrayList<>();
        StartingStore store = new StartingStore("n1", new Troubles(), delayed::add);
        PositionKey key = PositionKey.of("", "orders", "billing", 0);
        Rejections rejections = new Rejections();

        store.commit(new OffsetCommit(List.of(new Position(key, 1))), rejections);
        store.query(new OffsetQuery(List.of(key), ReadConsistency.LINEARIZABLE), rejections);
        assertThat(rejections.kinds).isEmpty();
        store.query(new OffsetQuery(List.of(key), ReadConsistency.STALE), rejections);
        assertThat(rejections.kinds).hasSize(1);

        delayed.forEach(Runnable::run);
        assertThat(rejections.kinds).hasSize(3).containsOnly(FailureKind.UNAVAILABLE);
    }

    private static final class Rejections implements CommitListener, QueryListener {

        final List<FailureKind> kinds = new ArrayList<>();

        @Override
        public void committed(long revision) {
            throw new AssertionError("a starting node acknowledged a commit");
        }

        @Override
        public void completed(long revision, long[] offsets) {
            throw new AssertionError("a starting node returned offsets");
        }

        @Override
        public void failed(StoreFailure failure) {
            kinds.add(failure.kind());
        }
    }

    private static String result(OffsetStore store, ReadConsistency consistency) {
        CompletableFuture<String> result = new CompletableFuture<>();
        store.readAll(consistency, new TableListener() {
            @Override
            public void completed(FrozenOffsets table) {
                result.complete("a table");
            }

            @Override
            public void failed(StoreFailure failure) {
                result.complete(failure.remark());
            }
        });
        return result.join();
    }
}
