package io.tidemark.failover.history.broker;

import static io.tidemark.failover.history.broker.BrokerScript.listing;
import static io.tidemark.failover.history.broker.BrokerScript.write;

import io.tidemark.testkit.history.Rule;
import org.junit.jupiter.api.Test;

class RealTimeCheckerTest {

    private final BrokerScript history = new BrokerScript(new RealTimeChecker()).claim(10, 0, 0);

    @Test
    void aReadMayRepeatTheLastRevision() {
        history.ok(11, write(10, 1, 0, 100, 0)).ok(11, listing(100)).isValid();
    }

    @Test
    void aReadBelowAnEarlierWriteIsStale() {
        history.ok(11, write(10, 1, 0, 100, 0)).ok(10, listing()).violates(Rule.REAL_TIME);
    }

    @Test
    void aWriteNeedsANewRevision() {
        history.ok(10, write(10, 1, 0, 100, 0)).violates(Rule.REAL_TIME);
    }
}
