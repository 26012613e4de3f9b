package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FrozenOffsets;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.TableListener;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.remoting.FakeOffsetStore;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StartingStoreTest {

    @Test
    void theStatusTellsWhatTheNodeWaitsFor() {
        Troubles troubles = new Troubles();
        StartingStore store = new StartingStore("n1", troubles);
        assertThat(store.status().troubles()).containsExactly("the node is starting");

        troubles.report("waiting", "waiting: to bootstrap a cluster, no response yet from [n2]");

        StoreStatus status = store.status();
        assertThat(status.role()).isEqualTo(StoreStatus.Role.CANDIDATE);
        assertThat(status.troubles())
                .containsExactly("the node is starting", "waiting: to bootstrap a cluster, no response yet from [n2]");
    }

    @Test
    void anOpenStoreAnswersOnlyStaleReadsUntilTheSettingsAreChecked() {
        try (FakeOffsetStore open = new FakeOffsetStore()) {
            StartingStore store = new StartingStore("n1", new Troubles());
            assertThat(answer(store, ReadConsistency.STALE)).startsWith("the node is starting");

            store.opened(open, () -> new StoreFailure(FailureKind.UNAVAILABLE, "no leader"));
            assertThat(answer(store, ReadConsistency.STALE)).isEqualTo("a table");
            assertThat(answer(store, ReadConsistency.LINEARIZABLE)).isEqualTo("no leader");

            store.checked();
            assertThat(answer(store, ReadConsistency.LINEARIZABLE)).isEqualTo("a table");
        }
    }

    private static String answer(OffsetStore store, ReadConsistency consistency) {
        CompletableFuture<String> answered = new CompletableFuture<>();
        store.readAll(consistency, new TableListener() {
            @Override
            public void answered(FrozenOffsets table) {
                answered.complete("a table");
            }

            @Override
            public void failed(StoreFailure failure) {
                answered.complete(failure.remark());
            }
        });
        return answered.join();
    }
}
