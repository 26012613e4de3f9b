package io.tidemark.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.BrokerChanges;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.Claim;
import io.tidemark.table.Claimant;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Claims and watches in a cluster of three stores. */
@Execution(ExecutionMode.CONCURRENT)
class ReplicatedClaimsTest extends ThreeStores {

    private static final PositionKey KEY = PositionKey.of("b", "t", "g", 0);
    private static final Duration LONG_WAIT = Duration.ofMinutes(5);

    private static TableChange claim(long previousToken, long epoch) {
        return TableChange.claim("b", previousToken, new Claimant(epoch, "master-" + epoch, epoch, false));
    }

    private static TableChange write(long token, long sequence, long seen, long offset) {
        BrokerRows rows =
                new BrokerRows.Builder("b").row("t@g", false).put(0, offset).build();
        return TableChange.write(new BrokerWrite(token, sequence, seen, 0, BrokerWrite.NO_MARK, 0, rows));
    }

    private static Optional<Claim> readClaim(OffsetStore store) {
        RecordingRead<Optional<Claim>> claim = new RecordingRead<>();
        store.readClaim("b", claim);
        return claim.awaitResult();
    }

    private static long offset(OffsetStore store) {
        RecordingRead<BrokerRows> row = new RecordingRead<>();
        store.readRow(KEY.row(), row);
        return row.awaitResult().offset(0);
    }

    private static RecordingRead<BrokerChanges> watch(OffsetStore store, long since) {
        RecordingRead<BrokerChanges> changes = new RecordingRead<>();
        store.watch("b", since, LONG_WAIT, changes);
        return changes;
    }

    @Test
    void everyNodeFencesADeposedMasterAndWakesItsWatches() {
        OffsetStore leader = store(leader());
        long deposed = change(leader, claim(0, 1)).awaitRevision();
        long token = change(leader, claim(deposed, 2)).awaitRevision();
        long sequence = 0;
        for (OffsetStore through : stores.values()) {
            sequence++;
            assertThat(change(through, write(token, sequence, 0, sequence)).awaitResult())
                    .isEqualTo(1);
            for (TableChange late :
                    List.of(write(deposed, 99, 0, 99), write(token, sequence, 0, 99), claim(token, 1))) {
                StoreFailure failure = change(through, late).awaitFailure();
                assertThat(failure.kind()).isEqualTo(FailureKind.FENCED);
                assertThat(failure.remark()).contains("owner=master-2 with epoch=2");
            }
            assertThat(offset(through)).isEqualTo(sequence);
        }

        List<RecordingRead<BrokerChanges>> watches =
                stores.values().stream().map(store -> watch(store, token)).toList();
        stores.values().forEach(store -> assertThat(readClaim(store)).isPresent());
        long reset =
                change(leader, TableChange.reset(List.of(new Position(KEY, 0)))).awaitRevision();
        for (RecordingRead<BrokerChanges> watch : watches) {
            assertThat(watch.awaitRevision()).isEqualTo(reset);
            assertThat(watch.awaitResult().rows().held(0)).isTrue();
        }

        for (OffsetStore through : stores.values()) {
            assertThat(change(through, TableChange.forget("b")).awaitResult())
                    .isEqualTo(through == store("n1") ? 1 : 0);
            assertThat(readClaim(through)).isEmpty();
        }
    }

    @Test
    void aClaimAndItsUnseenResetSurviveTheLeadersRestart() {
        String first = leader();
        long token = change(store(first), claim(0, 1)).awaitRevision();
        change(store(first), write(token, 1, 0, 50)).awaitResult();
        long reset = change(store(first), TableChange.reset(List.of(new Position(KEY, 5))))
                .awaitRevision();
        Optional<Claim> before = readClaim(store(first));

        store(first).close();
        stores.remove(first);
        ReplicatedOffsetStore second = store(leader());
        assertThat(readClaim(second)).isEqualTo(before);
        change(second, write(token, 2, reset - 1, 51)).awaitResult();
        assertThat(offset(second)).isEqualTo(5);

        stores.put(first, open(first, false));
        awaitCaughtUp(store(first), second);
        assertThat(watch(store(first), 0).awaitResult().rows().offset(0)).isEqualTo(5);
        change(store(first), write(token, 3, reset, 6)).awaitResult();
        assertThat(offset(store(first))).isEqualTo(6);
        assertThat(store(first).status().table()).isEqualTo(second.status().table());
    }
}
