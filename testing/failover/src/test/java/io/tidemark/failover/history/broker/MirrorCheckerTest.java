package io.tidemark.failover.history.broker;

import static io.tidemark.failover.history.broker.BrokerScript.ROW;
import static io.tidemark.failover.history.broker.BrokerScript.listing;
import static io.tidemark.failover.history.broker.BrokerScript.row;

import io.tidemark.failover.history.broker.Action.Listing;
import io.tidemark.testkit.history.Rule;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MirrorCheckerTest {

    private final BrokerScript history = new BrokerScript(new MirrorChecker(Map.of(new Cell(ROW, 0), 100L)));

    @Test
    void onlyTheLastListingCounts() {
        history.ok(11, listing(99)).ok(12, listing(100)).isValid();
    }

    @Test
    void anOffsetMustNotDiffer() {
        history.ok(11, listing(101)).violates(Rule.MIRROR_DIFFERS);
    }

    @Test
    void theMirrorMustNotLackAPosition() {
        history.ok(11, listing(100, 100)).violates(Rule.MIRROR_DIFFERS);
    }

    @Test
    void theMirrorMustNotKeepADeletedPosition() {
        history.ok(11, listing()).violates(Rule.MIRROR_DIFFERS);
    }

    @Test
    void aPartialListingProvesNothing() {
        history.ok(11, new Listing(false, List.of(row(ROW, 100)))).isUnknown();
    }
}
