package io.tidemark.failover.history.broker;

import static io.tidemark.failover.history.broker.BrokerScript.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.failover.history.broker.Action.Claim;
import io.tidemark.failover.history.broker.Action.Describe;
import io.tidemark.testkit.history.Rule;
import org.junit.jupiter.api.Test;

class FenceCheckerTest {

    private final BrokerScript history =
            new BrokerScript(new FenceChecker()).claim(10, 0, 2).ok(11, write(10, 2, 0, 100, 0));

    @Test
    void fencedCopiesAndDeposedMastersAreValid() {
        history.fenced(write(10, 2, 0, 100, 0))
                .fenced(new Claim(10, 1, 7))
                .claim(20, 10, 2)
                .fenced(write(10, 3, 0, 101, 0))
                .ok(21, write(20, 1, 0, 102, 0))
                .ok(22, new Claim(10, 2, 20))
                .ok(22, new Describe(20, 2, 20, 1, 102))
                .isValid();
    }

    @Test
    void requestsWithUnknownOutcomeMayBeApplied() {
        history.unknown(write(10, 5, 0, 101, 0))
                .ok(12, new Describe(10, 2, 10, 5, 101))
                .unknown(new Claim(10, 3, 7))
                .ok(15, new Describe(14, 3, 7, 0, 0))
                .isValid();
    }

    @Test
    void aWriteUnderASupersededTokenIsReportedWithTheNewerClaim() {
        history.claim(20, 10, 2).ok(21, write(10, 3, 0, 101, 0)).violates(Rule.SUPERSEDED_TOKEN);
        assertThat(history.verdict().text())
                .contains("VIOLATION of SUPERSEDED_TOKEN", "Describe[token=20", "revision=21 Write[token=10");
    }

    @Test
    void aDuplicateMustNotBeAccepted() {
        history.ok(12, write(10, 2, 0, 100, 0)).violates(Rule.OLD_SEQUENCE);
    }

    @Test
    void aDelayedWriteMustNotBeAccepted() {
        history.ok(12, write(10, 1, 0, 99, 0)).violates(Rule.OLD_SEQUENCE);
    }

    @Test
    void aDescribedSequenceFencesToo() {
        history.unknown(write(10, 5, 0, 102, 0))
                .ok(12, new Describe(10, 2, 10, 5, 102))
                .ok(13, write(10, 4, 0, 101, 0))
                .violates(Rule.OLD_SEQUENCE);
    }

    @Test
    void anEpochMustNotFall() {
        history.claim(20, 10, 1).violates(Rule.EPOCH_FELL);
    }

    @Test
    void twoClaimsMustNotReplaceTheSameToken() {
        history.claim(20, 10, 2).claim(30, 10, 2).violates(Rule.CLAIM_CHAIN);
    }

    @Test
    void anAcknowledgedClaimMustTakeEffect() {
        history.ok(20, new Claim(10, 2, 7)).violates(Rule.CLAIM_CHAIN);
    }

    @Test
    void aClaimMustNotVanish() {
        history.ok(20, new Describe(0, 0, 0, 0, 0)).violates(Rule.CLAIM_CHAIN);
    }

    @Test
    void aFencedClaimMustNotExist() {
        history.fenced(new Claim(10, 2, 7)).ok(20, new Describe(20, 2, 7, 0, 0)).violates(Rule.REFUSED_APPLIED);
    }

    @Test
    void aSequenceMustNotFall() {
        history.ok(12, new Describe(10, 2, 10, 0, 0)).violates(Rule.WRITE_LOST);
    }

    @Test
    void aFencedWriteMustNotSetTheMark() {
        history.fenced(write(10, 1, 0, 99, 0))
                .ok(12, new Describe(10, 2, 10, 2, 99))
                .violates(Rule.REFUSED_APPLIED);
    }

    @Test
    void aPermittedWriteMustNotBeFenced() {
        history.fenced(write(10, 3, 0, 101, 0))
                .ok(12, new Describe(10, 2, 10, 2, 100))
                .violates(Rule.WRONGLY_FENCED);
    }

    @Test
    void aHistoryWithoutWritesProvesNothing() {
        new BrokerScript(new FenceChecker()).claim(10, 0, 0).isUnknown();
    }
}
