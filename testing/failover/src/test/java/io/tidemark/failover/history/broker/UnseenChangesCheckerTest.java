package io.tidemark.failover.history.broker;

import static io.tidemark.failover.history.broker.BrokerScript.ROW;
import static io.tidemark.failover.history.broker.BrokerScript.listing;
import static io.tidemark.failover.history.broker.BrokerScript.row;
import static io.tidemark.failover.history.broker.BrokerScript.watch;
import static io.tidemark.failover.history.broker.BrokerScript.write;

import io.tidemark.failover.history.broker.Action.Clone;
import io.tidemark.failover.history.broker.Action.Delete;
import io.tidemark.failover.history.broker.Action.Reset;
import io.tidemark.failover.history.broker.Action.Watch;
import io.tidemark.testkit.history.Rule;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnseenChangesCheckerTest {

    /** The write at revision 13 has not seen the reset of queue 0, so the row has the offsets 200 and 101. */
    private final BrokerScript history = new BrokerScript(new UnseenChangesChecker())
            .claim(10, 0, 0)
            .ok(11, write(10, 1, 10, 100, 0, 1))
            .ok(12, new Reset(ROW, 200, List.of(0)))
            .ok(13, write(10, 2, 11, 101, 0, 1));

    @Test
    void aWriteSkipsAChangeUntilItsSenderHasSeenIt() {
        history.ok(13, listing(200, 101))
                .ok(14, write(10, 3, 12, 102, 0))
                .ok(14, listing(102, 101))
                .isValid();
    }

    @Test
    void aWriteMustNotUndoAReset() {
        history.ok(13, listing(101, 101)).violates(Rule.CHANGE_UNDONE);
    }

    @Test
    void aWatchIsCheckedLikeAListing() {
        history.ok(13, watch(11, new Row(ROW, false, Map.of(0, 101L)))).violates(Rule.CHANGE_UNDONE);
    }

    @Test
    void aWriteMustNotReviveADelete() {
        history.ok(14, new Delete(ROW, true))
                .ok(15, write(10, 3, 13, 102, 0))
                .ok(15, listing(102))
                .violates(Rule.CHANGE_UNDONE);
    }

    @Test
    void aWriteWithUnknownOutcomeMustNotUndoALaterChange() {
        history.unknown(write(10, 3, 13, 102, 0))
                .ok(14, new Reset(ROW, 201, List.of(0)))
                .ok(15, listing(102, 101))
                .violates(Rule.WRITE_LOST);
    }

    @Test
    void aWriteMustChangeTheOtherPositions() {
        history.ok(13, listing(200, 100)).violates(Rule.WRITE_LOST);
    }

    @Test
    void aRowMustNotVanish() {
        history.ok(13, listing()).violates(Rule.WRITE_LOST);
    }

    @Test
    void aDeleteMustNotOverlookARow() {
        history.ok(14, new Delete(ROW, false)).violates(Rule.WRITE_LOST);
    }

    @Test
    void aCloneCopiesItsSource() {
        history.ok(14, new Clone(ROW, "orders@other", true))
                .ok(14, watch(13, row("orders@other", 200, 101)))
                .isValid();
        history.ok(15, watch(13, row("orders@other", 200))).violates(Rule.WRITE_LOST);
    }

    @Test
    void aWriteWithUnknownOutcomeMayOrMayNotBeApplied() {
        history.unknown(write(10, 3, 13, 102, 0))
                .ok(14, listing(200, 101))
                .ok(15, listing(102, 101))
                .isValid();
    }

    @Test
    void aChangeWithUnknownOutcomeEndsTheCheckOfItsRow() {
        history.unknown(new Delete(ROW, false))
                .ok(14, listing(200, 101))
                .ok(15, listing())
                .isValid();
    }

    @Test
    void aWriteMayBeIgnoredOnlyUntilItsSenderHasSeenTheOverflow() {
        history.ok(15, write(10, 3, 13, 102, 1))
                .ok(16, new Watch(13, true, List.of()))
                .ok(16, listing(200, 101))
                .isValid();
        history.ok(17, write(10, 4, 16, 103, 1)).ok(17, listing(200, 101)).violates(Rule.WRITE_LOST);
    }

    @Test
    void aHistoryWithoutAConflictProvesNothing() {
        new BrokerScript(new UnseenChangesChecker())
                .ok(11, write(10, 1, 10, 100, 0))
                .ok(11, listing(100))
                .isUnknown();
    }
}
