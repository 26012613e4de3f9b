package io.tidemark.broker.sync.slave;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.FakeBroker;
import io.tidemark.broker.sync.RulesFixture;
import io.tidemark.broker.sync.lineage.TableMark;
import io.tidemark.broker.sync.term.Standby;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MasterCopiesTest extends RulesFixture {
    private final MasterCopies copies = new MasterCopies(
            context.store,
            context.control,
            context.environment,
            log,
            new Standby(context.store, context.environment, null));

    @ParameterizedTest
    @CsvSource({"1999, true", "2000, false"})
    void aWriteJustBeforeACopyConfirmsIt(long millisBefore, boolean trusted) {
        copies.polled(true, now());
        pass(millisBefore);

        copy("2:20");

        assertThat(isTrusted()).isEqualTo(trusted);
        assertThat(copies.takeNewlyTrusted()).isEqualTo(trusted);
        assertThat(copies.takeNewlyTrusted()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1999, true", "2000, false"})
    void aWriteThatIsSeenLaterConfirmsACopyUnlessItMayBeOld(long millisSincePoll, boolean trusted) {
        long previousPoll = now();
        pass(millisSincePoll);
        copy("2:20");
        assertThat(isTrusted()).isFalse();

        copies.polled(true, previousPoll);

        assertThat(isTrusted()).isEqualTo(trusted);
    }

    @ParameterizedTest
    @CsvSource({"2:20, false", "1:10, false", "3:30, true"})
    void aRestartedMasterConfirmsOnlyACopyOfItsNewBranch(String version, boolean trusted) {
        copy(version);

        copies.claimed(lineage(2, 20, 7));
        copies.polled(true, now());

        assertThat(isTrusted()).isEqualTo(trusted);
    }

    @ParameterizedTest
    @CsvSource({"500, 2:60000, true", "500, 2:58001, true", "500, 2:58000, false", "2000, 2:60000, false"})
    void aMarkThatKeptRunningConfirmsACopyWithoutTidemark(long pollGapMillis, String version, boolean trusted) {
        long previousPoll = now();
        pass(pollGapMillis);
        copies.marked(10_000, previousPoll);
        pass(50_000);

        copy(version);

        assertThat(isTrusted()).isEqualTo(trusted);
    }

    @ParameterizedTest
    @CsvSource({"11999, 10000, true", "12000, 10000, false", "31999, 60000, true", "32000, 60000, false"})
    void aWriteBeforeTheLeaderWasLostConfirmsACopy(long millisBefore, long leaderlessMillis, boolean trusted) {
        copies.polled(true, now());
        pass(millisBefore);
        broker.leaderlessMillis = leaderlessMillis;

        copy("2:20");

        assertThat(isTrusted()).isEqualTo(trusted);
    }

    @ParameterizedTest
    @CsvSource({"2:48000, false", "2:48001, true", "2:61999, true", "2:62000, false"})
    void aMarkThatRanUntilTheLeaderWasLostConfirmsACopy(String version, boolean trusted) {
        copies.marked(10_000, now());
        pass(50_000);
        broker.leaderlessMillis = 10_000;

        copy(version);

        assertThat(isTrusted()).isEqualTo(trusted);
    }

    @Test
    void anUnconfirmedCopyWithdrawsTheTrustFromTheSavedTable() {
        long id = context.store.record.id();

        copy("2:20");

        assertThat(context.store.record.id()).isNotEqualTo(id);
    }

    @Test
    void aSlaveDrawsAnIdOfItsOwnWithItsFirstTrustedCopy() {
        long inherited = context.store.record.id();
        copies.polled(true, now());

        copy("2:20");
        long own = context.store.record.id();
        copy("2:21");

        assertThat(own).isNotEqualTo(inherited);
        assertThat(context.store.record.id()).isEqualTo(own);
    }

    @Test
    void aMasterThatDoesNotWriteIsLoggedOnceAfterFiveSeconds() {
        copy("2:20");
        pass(4_999);
        copies.polled(false, now());
        assertThat(log.lines).isEmpty();

        pass(1);
        copies.polled(false, now());
        copies.polled(false, now());

        assertThat(log.lines).singleElement().asString().contains("master does not write to Tidemark");
    }

    private void copy(String version) {
        FakeBroker master = new FakeBroker();
        master.commit(ROW, 0, 100);
        TableMark mark = new TableMark(master, context.environment);
        mark.replace(mark.read(), table(version + " replaced"));
        broker.copy(master.table);
        copies.check();
    }

    private boolean isTrusted() {
        return context.store.mark.read().store == context.store.record.id();
    }

    private long now() {
        return context.environment.nanos();
    }
}
