package io.tidemark.failover.history.broker;

import static io.tidemark.failover.history.broker.BrokerScript.listing;
import static io.tidemark.failover.history.broker.BrokerScript.write;

import io.tidemark.testkit.history.Rule;
import org.junit.jupiter.api.Test;

class RivalWritesCheckerTest {

    private final BrokerScript history =
            new BrokerScript(new RivalWritesChecker()).claim(10, 0, 0).ok(11, write(10, 1, 0, 100, 0, 1));

    @Test
    void theNewestAcceptedWriteOfEachPositionIsListed() {
        history.claim(20, 10, 0)
                .ok(21, write(20, 1, 0, 101, 0))
                .fenced(write(10, 2, 0, 102, 1))
                .ok(22, listing(101, 100))
                .isValid();
    }

    @Test
    void aWriteWithUnknownOutcomeMayAppearLate() {
        history.unknown(write(10, 2, 0, 101, 0))
                .ok(12, listing(100, 100))
                .claim(20, 10, 0)
                .ok(20, listing(101, 100))
                .isValid();
    }

    @Test
    void aFencedCopyDoesNotRuleOutTheOtherCopy() {
        history.unknown(write(10, 2, 0, 101, 0))
                .fenced(write(10, 2, 0, 101, 0))
                .ok(13, listing(101, 100))
                .isValid();
    }

    @Test
    void anAcknowledgedWriteMustNotBeLost() {
        history.ok(12, write(10, 2, 0, 101, 0)).ok(13, listing(100, 100)).violates(Rule.WRITE_LOST);
    }

    @Test
    void aRowMustNotVanish() {
        history.ok(12, listing()).violates(Rule.WRITE_LOST);
    }

    @Test
    void aFencedWriteMustHaveNoEffect() {
        history.claim(20, 10, 0)
                .fenced(write(10, 2, 0, 101, 0))
                .ok(21, listing(101, 100))
                .violates(Rule.REFUSED_APPLIED);
    }

    @Test
    void aWriteWithUnknownOutcomeMustNotOvertakeAHigherSequence() {
        history.unknown(write(10, 2, 0, 101, 0))
                .ok(12, write(10, 3, 0, 102, 0))
                .ok(13, listing(101, 100))
                .violates(Rule.WRITE_LOST);
    }

    @Test
    void aWriteWithUnknownOutcomeMustNotAppearAfterTheNextClaim() {
        history.unknown(write(10, 2, 0, 101, 0))
                .claim(20, 10, 0)
                .ok(20, listing(100, 100))
                .ok(21, listing(101, 100))
                .violates(Rule.SUPERSEDED_TOKEN);
    }

    @Test
    void aWriteThatWasSentAfterTheNextClaimMustNotAppear() {
        history.claim(20, 10, 0)
                .unknown(write(10, 2, 0, 101, 0))
                .ok(21, listing(101, 100))
                .violates(Rule.SUPERSEDED_TOKEN);
    }

    @Test
    void aWriteMustBeAtomic() {
        history.unknown(write(10, 2, 0, 101, 0, 1)).ok(12, listing(101, 100)).violates(Rule.WRITE_LOST);
    }

    @Test
    void aListingMustNotShowALaterRevision() {
        history.ok(12, listing(101, 100)).ok(13, write(10, 2, 0, 101, 0)).violates(Rule.BEYOND_REVISION);
    }

    @Test
    void anOffsetMustComeFromAWrite() {
        history.ok(12, listing(100, 7)).violates(Rule.FROM_NOWHERE);
    }

    @Test
    void aHistoryWithoutAFinalListingProvesNothing() {
        history.isUnknown();
    }
}
