package io.tidemark.table.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.BrokerChanges;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.Claim;
import io.tidemark.table.Claimant;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import io.tidemark.table.RowSelection;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The limits and messages of claims. {@link ClaimModelTest} checks the rules. */
class ClaimsTest {

    private final OffsetTable table = OffsetTable.empty(FormatLevel.CLAIMS);

    private long apply(Command command) {
        long index = table.summary().index() + 1;
        table.apply(index, 1, command.timeMillis(), command::applyTo);
        return index;
    }

    private static ClaimBroker claim(String broker, long previousToken, long epoch, long session) {
        return new ClaimBroker(0, broker, previousToken, new Claimant(epoch, "host:10911", session, false));
    }

    private static CommitOffsets commit(String row, int queues) {
        CommitOffsets.Builder commit = new CommitOffsets.Builder();
        IntStream.range(0, queues).forEach(queueId -> commit.put(row, queueId, 1));
        return commit.build(0);
    }

    private static WriteBrokerOffsets write(long token, long sequence, long seen) {
        BrokerRows rows =
                new BrokerRows.Builder("b").row("own@g", false).put(0, 7).build();
        return new WriteBrokerOffsets(0, new BrokerWrite(token, sequence, seen, 50, 60, 0, rows));
    }

    private BrokerChanges changes(long since) {
        return table.read(view -> view.changes("b", since));
    }

    private long ownOffset() {
        return table.read(view -> view.offset(new PositionKey("own@g@b", 0)));
    }

    private Rejection rejection(BrokerCommand command) {
        return table.read(view -> Objects.requireNonNull(command.rejection(view)));
    }

    @Test
    void theTableItselfRefusesToApplyAFencedWrite() {
        long token = apply(claim("b", 0, 4, 1));
        apply(write(token, 2, 0));
        BrokerWrite late = write(token, 1, 0).write();

        assertThatThrownBy(() -> table.apply(9, 1, 0, editor -> editor.write(late, 0)))
                .hasMessageContaining("a fenced write");
    }

    @Test
    void aRejectionNamesTheCauseAndTheCurrentClaim() {
        assertThat(rejection(write(1, 1, 0)).remark())
                .isEqualTo("fenced: token=1 is not the current token, nothing was changed; broker=b has no claim");
        long token = apply(claim("b", 0, 4, 1));
        assertThat(rejection(claim("b", token, 3, 2)).remark())
                .isEqualTo("fenced: epoch=3 is below the current epoch, nothing was changed; broker=b is claimed by"
                        + " owner=host:10911 with epoch=4 token=1 sequence=0");
    }

    @Test
    void overflowOfUnseenChangesBlocksWritesUntilOneHasSeenIt() {
        long token = apply(claim("b", 0, 0, 1));
        apply(commit("t@g@b", Claim.UNSEEN_CHANGES_MAX));
        assertThat(changes(0).rows().positions()).isEqualTo(Claim.UNSEEN_CHANGES_MAX);

        long overflow = apply(commit("u@g@b", 1));
        assertThat(table.claims().get(0).unseenChanges()).isZero();
        assertThat(changes(overflow - 1).relist()).isTrue();
        assertThat(changes(overflow).isEmpty()).isTrue();

        apply(write(token, 1, overflow - 1));
        assertThat(ownOffset()).isEqualTo(OffsetView.NONE);
        assertThat(table.claims().get(0).progress()).isEqualTo(new Claim.Progress(0, 0, 50, 0));
        assertThat(changes(0).relist()).isTrue();

        apply(write(token, 2, overflow));
        assertThat(ownOffset()).isEqualTo(7);
        assertThat(table.claims().get(0).progress()).isEqualTo(new Claim.Progress(60, 0, 50, 0));
        assertThat(changes(0).isEmpty()).isTrue();
    }

    @Test
    void anOverflowKeepsDeletesAndClones() {
        apply(commit("t@gone@b", 1));
        apply(commit("t@g@b", 1));
        apply(claim("b", 0, 0, 1));
        long deleted = apply(new DeleteOffsets(0, new RowSelection("t", "gone", "b")));
        apply(new CloneGroup(0, new RowSelection("t", "g", "b"), "copy"));
        apply(commit("wide@g@b", Claim.UNSEEN_CHANGES_MAX));

        assertThat(changes(0).relist()).isTrue();
        assertThat(keys(changes(0).rows())).containsExactlyInAnyOrder("t@gone@b", "t@copy@b");
        assertThat(keys(changes(deleted).rows())).containsExactly("t@copy@b");
    }

    private static List<String> keys(BrokerRows rows) {
        return IntStream.range(0, rows.rows()).mapToObj(rows::key).toList();
    }

    @Test
    void anOverflowDropsWholeRowsThatDoNotFit() {
        CommitOffsets.Builder commit = new CommitOffsets.Builder();
        IntStream.rangeClosed(0, Claim.UNSEEN_CHANGES_MAX).forEach(topic -> commit.put("t" + topic + "@g@b", 0, 1));
        apply(commit.build(0));
        apply(claim("b", 0, 0, 1));
        long deleted = apply(new DeleteOffsets(0, new RowSelection("", "g", "b")));

        assertThat(table.claims().get(0).unseenChanges()).isZero();
        assertThat(table.claims().get(0).overflow()).isEqualTo(deleted);
    }

    @Test
    void theTotalLimitOverflowsTheLargestClaimWithTheLowestName() {
        for (int n = Claim.UNSEEN_CHANGES_TOTAL_MAX / Claim.UNSEEN_CHANGES_MAX; n > 0; n--) {
            apply(claim("full" + n, 0, 0, 1));
            apply(commit("t@g@full" + n, Claim.UNSEEN_CHANGES_MAX));
        }
        apply(claim("b", 0, 0, 1));
        assertThat(overflowed()).isEmpty();

        apply(commit("t@g@b", 1));
        List<String> woken = new ArrayList<>();
        table.forEachChangedBroker(woken::add);
        assertThat(overflowed()).containsExactly("full1");
        assertThat(woken).containsExactlyInAnyOrder("b", "full1");

        apply(new ForgetBroker(0, "full2"));
        apply(commit("t@g@b", Claim.UNSEEN_CHANGES_MAX));
        apply(commit("t@g@full1", Claim.UNSEEN_CHANGES_MAX));
        assertThat(table.claims().stream().mapToInt(Claim::unseenChanges).sum())
                .isEqualTo(Claim.UNSEEN_CHANGES_TOTAL_MAX);
    }

    private List<String> overflowed() {
        return table.claims().stream()
                .filter(claim -> claim.overflow() > 0)
                .map(Claim::broker)
                .toList();
    }

    @Test
    void aRevisionThatTheTableHasNotReachedCountsAsBehind() {
        long token = apply(claim("b", 0, 0, 1));
        long last = apply(commit("t@g@b", 1));
        assertThat(changes(last).isEmpty()).isTrue();
        assertThat(changes(last + 1).relist()).isTrue();

        apply(write(token, 1, last + 1));
        assertThat(ownOffset()).isEqualTo(OffsetView.NONE);
        assertThat(table.claims().get(0).progress()).isEqualTo(new Claim.Progress(0, 0, 50, 0));
        assertThat(keys(changes(0).rows())).containsExactly("t@g@b");
    }

    /** Replicas visit the deleted rows in different orders, so only the count after the entry may decide. */
    @Test
    void aDeleteThatLowersTheCountDoesNotOverflowOnTheWay() {
        IntStream.range(0, 200).forEach(topic -> apply(commit("t" + topic + "@g@b", 1)));
        apply(claim("b", 0, 0, 1));
        apply(commit("wide@g@b", Claim.UNSEEN_CHANGES_MAX));
        apply(new DeleteOffsets(0, new RowSelection("", "g", "b")));

        assertThat(table.claims().get(0).overflow()).isZero();
        assertThat(table.claims().get(0).unseenChanges()).isEqualTo(201);
    }

    @Test
    void changesWithTooManyPositionsForOneResponseAskForAListing() {
        apply(commit("t@g@b", 40_000));
        apply(commit("u@g@b", 40_000));
        apply(claim("b", 0, 0, 1));
        apply(new CloneGroup(0, new RowSelection("", "g", "b"), "copy"));

        assertThat(changes(0).relist()).isTrue();
        assertThat(changes(0).rows().positions()).isEqualTo(40_000);
    }

    @Test
    void aFullTableOfClaimsAcceptsOnlyTheReplacementOfAClaim() {
        IntStream.range(0, Claim.COUNT_MAX).forEach(n -> apply(claim("b" + n, 0, 0, 1)));
        assertThat(rejection(claim("more", 0, 0, 1)).kind()).isEqualTo(Rejection.Kind.NO_SPACE);
        apply(claim("more", 0, 0, 1));
        long token = apply(claim("b0", 1, 0, 2));

        assertThat(table.claims()).hasSize(Claim.COUNT_MAX);
        assertThat(table.claims().get(0).token()).isEqualTo(token);
    }

    @Test
    void unseenChangesCountInHeapAndHashUntilTheClaimIsForgotten() {
        apply(commit("t@g@b", 100));
        long heapBytes = table.heapBytes();
        long hash = table.summary().hash();
        apply(claim("b", 0, 0, 1));
        long claimedHeapBytes = table.heapBytes();
        long claimedHash = table.summary().hash();
        apply(commit("t@g@b", 100));

        assertThat(table.heapBytes()).isGreaterThan(claimedHeapBytes + 100 * Long.BYTES);
        assertThat(List.of(hash, claimedHash, table.summary().hash())).doesNotHaveDuplicates();
        assertThat(table.apply(9, 1, 0, new ForgetBroker(0, "b")::applyTo)).isEqualTo(1);
        assertThat(table.apply(10, 1, 0, new ForgetBroker(0, "b")::applyTo)).isZero();
        assertThat(table.heapBytes()).isEqualTo(heapBytes);
        assertThat(table.summary().hash()).isEqualTo(hash);
    }

    @Test
    void newPositionsCanBeLeftOutOfAWrite() {
        apply(commit("t@g@b", 2));
        BrokerRows rows = new BrokerRows.Builder("b")
                .row("t@g", true)
                .put(1, 5)
                .put(2, 6)
                .row("u@g", false)
                .put(0, 7)
                .build();
        BitSet added = table.read(view -> view.newPositions(rows));

        assertThat(added.stream()).containsExactly(1, 2);
        assertThat(rows.without(added))
                .usingRecursiveComparison()
                .isEqualTo(new BrokerRows.Builder("b")
                        .row("t@g", true)
                        .put(1, 5)
                        .row("u@g", false)
                        .build());
    }

    @Test
    void aScanOfOneBrokerSkipsRowsThatOnlyEndInItsName() {
        Stream.of("t@g@b", "u@g@b", "t@b", "t@g@ab", "t@g").forEach(row -> apply(commit(row, 1)));
        List<String> ofB = scan("b", "");

        assertThat(ofB).containsExactlyInAnyOrder("t@g@b", "u@g@b");
        assertThat(scan("b", ofB.get(0))).containsExactly(ofB.get(1));
        assertThat(scan("", "")).containsExactlyInAnyOrder("t@b", "t@g");
    }

    private List<String> scan(String broker, String after) {
        List<String> keys = new ArrayList<>();
        table.freeze().forEachRowOfBrokerAfter(broker, after, (key, row) -> keys.add(key));
        return keys;
    }
}
