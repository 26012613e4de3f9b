package io.tidemark.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LedgerTest {

    private final Ledger ledger = new Ledger();

    @Test
    void onlyRepeatsOfProtectedMessagesAreInExcess() {
        ledger.read(List.of(1L, 2L, 3L));
        ledger.protect(List.of(1L, 2L));
        ledger.read(List.of(1L, 2L, 3L, 2L, 3L, 4L));

        assertThat(ledger.takeCounts()).isEqualTo(new Ledger.Counts(6, 2, 1, 0));
    }

    @Test
    void protectionIsNotRetroactiveAndLastsThroughLaterFaults() {
        ledger.read(List.of(1L, 1L));
        ledger.protect(List.of(1L));
        assertThat(ledger.takeCounts()).isEqualTo(new Ledger.Counts(2, 1, 0, 0));

        ledger.read(List.of(1L, 1L, 1L));
        assertThat(ledger.takeCounts()).isEqualTo(new Ledger.Counts(1, 1, 1, 0));
    }

    @Test
    void aMessageThatReplacedALostOneIsSkippedInOneFaultOnly() {
        ledger.read(List.of(1L, 2L, 4L));
        ledger.pass(List.of(1L, 3L, 4L));
        assertThat(ledger.takeCounts().skipped()).isEqualTo(1);

        ledger.pass(List.of(3L, 4L));
        assertThat(ledger.takeCounts().skipped()).isZero();
    }
}
