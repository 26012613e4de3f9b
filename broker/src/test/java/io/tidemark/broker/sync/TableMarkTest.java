package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.lineage.TableMark;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.lineage.Version;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TableMarkTest {
    private static final String ROW = "orders@billing";

    private final FakeBroker broker = new FakeBroker();
    private final TableMark mark = new TableMark(broker.offsets(), new SystemEnvironment(new RecordedLog()));

    private static Stamps all(long stamp) {
        return new Stamps(bucket -> stamp);
    }

    /** Puts another broker's row in place, whose branch is 9 and whose store is 2. */
    private void copyRow(long itsMark, long flags) {
        broker.copy(Map.of(TableMark.ROW, Map.of(0, itsMark, 2, 9L, 3, itsMark, 4, 2L, 5, flags)));
    }

    @ParameterizedTest
    @CsvSource({"50, 9", "49, 0", "51, 9"})
    void theBranchIsUnknownOnceAnOlderPluginHasAdvancedTheMark(long confirmedMark, long branch) {
        broker.copy(Map.of(TableMark.ROW, Map.of(0, 50L, 2, 9L, 3, confirmedMark)));

        assertThat(mark.read().version.branch).isEqualTo(branch);
        assertThat(mark.read().lastReset.mark).isEqualTo(49);
        assertThat(mark.read().stamps).isEqualTo(Stamps.NONE);
    }

    @ParameterizedTest
    @CsvSource({"50, 0, 1", "60, 0, 1", "49, 0, 2", "50, 8, 2"})
    void aCopyInheritsTheTrustUnlessItsMasterHasStoppedOrGoneBack(long copiedMark, long flags, long store) {
        mark.branchMerged(1, 0, 1, 0, Stamps.NONE);
        mark.setFollowed(Lineage.parse("1 cluster=east store=2:0 seen=0 pop=0 log= table=9:1e,"));
        copyRow(copiedMark, flags);

        mark.inheritTrust(1);

        assertThat(mark.read().store).isEqualTo(store);
        assertThat(mark.isReplaced()).isTrue();
    }

    @Test
    void aStopLeavesAMarkThatIsNeverSent() {
        mark.branchMerged(1, 0, 1, 0, Stamps.NONE);
        long sent = mark.read().version.mark;

        mark.advanceLocally();

        assertThat(mark.sendable()).isEqualTo(sent);
        assertThat(mark.read().version.mark).isEqualTo(sent + TableMark.LAST_STEP);
        assertThat(mark.read().has(TableState.STOPPED)).isTrue();
        mark.clear(TableState.STOPPED);
        assertThat(mark.read().has(TableState.STOPPED)).isFalse();
    }

    @Test
    void aMarkAheadOfTheClockAdvancesByMoreThanAStop() {
        long future = Long.MAX_VALUE / 2;
        mark.branchMerged(1, future, 1, 0, Stamps.NONE);

        mark.renewAndAdvance(bucket -> bucket == 3);

        assertThat(mark.read().version.mark).isEqualTo(future + 4);
        assertThat(mark.read().lastReset.mark).isEqualTo(future + 4);
    }

    @Test
    void aMergeKeepsOnlyTheStampsThatWereRenewedSinceItBegan() {
        mark.branchMerged(1, 0, 1, 0, all(5));
        mark.renewAndAdvance(bucket -> bucket == 2);
        mark.restart();
        mark.renewAndAdvance(bucket -> bucket == 3);
        long renewed = mark.read().stamps.of(3);

        mark.branchMerged(2, 0, 1, 0, all(7));

        assertThat(renewed).isNotIn(0L, 5L, 7L);
        assertThat(mark.read().stamps).isEqualTo(new Stamps(bucket -> bucket == 3 ? renewed : 7));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDetachedBranchKeepsTheResetsOfATrustedTableOnly(boolean trusted) {
        mark.branchMerged(1, 0, 1, 0, all(5));
        TableState origin = mark.read();

        mark.branchDetached(origin, 2, trusted ? 1 : 4);
        mark.renewAndAdvance(bucket -> bucket == 3);

        TableState state = mark.read();
        assertThat(state.has(TableState.DETACHED)).isTrue();
        assertThat(state.has(TableState.WAS_REPLACED)).isEqualTo(!trusted);
        assertThat(state.stamps.of(0) == 5).isEqualTo(trusted);
        assertThat(state.lastReset.branch).isEqualTo(trusted ? 1 : 2);
        assertThat(IntStream.range(0, 32).filter(bucket -> state.has(TableState.resetFlag(bucket))))
                .containsExactly(3);
    }

    @Test
    void aPreloadAdoptsTheKnownStampsOfTheBucketsWithoutANewerReset() {
        mark.branchMerged(1, 0, 1, 0, all(5));
        Version later = new Version(4, 40);
        TableState state = mark.restart().withResets(new Stamps(bucket -> bucket == 0 ? Stamps.UNKNOWN : 7), later);

        mark.adopt(state);
        assertThat(mark.read().stamps).isEqualTo(new Stamps(bucket -> bucket == 0 ? 5 : 7));
        assertThat(mark.read().lastReset.branch).isEqualTo(4);

        mark.renewAndAdvance(bucket -> bucket == 3);
        mark.adopt(state);
        assertThat(mark.read().stamps.of(3)).isNotEqualTo(7);
        assertThat(mark.read().lastReset.branch).isEqualTo(1);
    }

    @Test
    void aResetOnASlaveIsInNoVersion() {
        mark.branchMerged(1, 0, 1, 0, all(5));
        TableState before = mark.read();

        mark.renewOnSlave(bucket -> bucket == 3);

        assertThat(mark.read().hasUnmasteredReset()).isTrue();
        assertThat(mark.read().has(TableState.CHANGED_ON_SLAVE)).isTrue();
        assertThat(mark.replace(before, before)).isFalse();
        assertThat(mark.replace(mark.read(), before)).isTrue();
        assertThat(mark.read().stamps).isEqualTo(all(5));
    }

    @Test
    void aReaderOfTheRowNeverSeesALaterChange() {
        mark.branchMerged(1, 0, 1, 0, Stamps.NONE);
        Map<Integer, Long> beingSaved = Objects.requireNonNull(broker.table.get(TableMark.ROW));
        Map<Integer, Long> before = Map.copyOf(beingSaved);

        mark.advance();
        mark.renewAndAdvance(bucket -> true);

        assertThat(beingSaved).isEqualTo(before);
        assertThat(broker.table.get(TableMark.ROW)).isNotEqualTo(before);
    }

    @Test
    void aComparisonThatOutlastsACopyRecordsNoReset() {
        mark.branchMerged(1, 0, 1, 0, Stamps.NONE);
        FakeBroker oldMaster = broker.replica();
        mark.branchMerged(2, 0, 1, 0, Stamps.NONE);
        Consumer<String> ofEndedTerm = mark.rewindListener();
        broker.copy(oldMaster.table);
        mark.acceptRow();
        Stamps copied = mark.read().stamps;

        ofEndedTerm.accept(ROW);
        assertThat(mark.read().stamps).isEqualTo(copied);

        mark.rewindListener().accept(ROW);
        assertThat(mark.read().stamps).isNotEqualTo(copied);
    }
}
