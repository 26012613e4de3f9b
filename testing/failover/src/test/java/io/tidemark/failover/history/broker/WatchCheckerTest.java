package io.tidemark.failover.history.broker;

import static io.tidemark.failover.history.broker.BrokerScript.ROW;
import static io.tidemark.failover.history.broker.BrokerScript.row;
import static io.tidemark.failover.history.broker.BrokerScript.watch;

import io.tidemark.failover.history.broker.Action.Clone;
import io.tidemark.failover.history.broker.Action.Delete;
import io.tidemark.failover.history.broker.Action.Reset;
import io.tidemark.failover.history.broker.Action.Watch;
import io.tidemark.testkit.history.Rule;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WatchCheckerTest {

    private final BrokerScript history =
            new BrokerScript(new WatchChecker()).claim(10, 0, 0).ok(11, new Reset(ROW, 100, List.of(0, 1)));

    @Test
    void aWatchReturnsTheResetPositions() {
        history.ok(11, watch(10, new Row(ROW, false, Map.of(0, 100L, 1, 100L))))
                .ok(15, watch(11))
                .isValid();
    }

    @Test
    void aDeletedRowStandsForItsEarlierResets() {
        history.ok(12, new Delete(ROW, true)).ok(12, watch(10, row(ROW))).isValid();
    }

    @Test
    void aRelistStandsForResets() {
        history.ok(12, new Watch(10, true, List.of())).isValid();
    }

    @Test
    void aRelistMustNotOmitADelete() {
        history.ok(12, new Delete(ROW, true))
                .ok(12, new Watch(10, true, List.of()))
                .violates(Rule.CHANGE_MISSED);
    }

    @Test
    void changesWithoutACertainEffectNeedNotBeReturned() {
        history.ok(11, watch(10, row(ROW, 100, 100)))
                .ok(12, new Delete("orders@other", false))
                .unknown(new Delete(ROW, false))
                .ok(13, watch(11))
                .isValid();
    }

    @Test
    void aWatchMustNotOmitAPosition() {
        history.ok(11, watch(10, new Row(ROW, false, Map.of(0, 100L)))).violates(Rule.CHANGE_MISSED);
    }

    @Test
    void aWatchMustNotOmitADelete() {
        history.ok(12, new Delete(ROW, true)).ok(12, watch(11)).violates(Rule.CHANGE_MISSED);
    }

    @Test
    void aCloneMustBeReturnedAsAWholeRow() {
        history.ok(12, new Clone(ROW, "orders@other", true))
                .ok(12, watch(11, new Row("orders@other", false, Map.of(0, 100L, 1, 100L))))
                .violates(Rule.CHANGE_MISSED);
    }

    @Test
    void aChangeThatNoWatchCoversProvesNothing() {
        history.isUnknown();
    }
}
