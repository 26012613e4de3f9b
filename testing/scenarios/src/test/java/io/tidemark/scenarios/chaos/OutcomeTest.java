package io.tidemark.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.scenarios.rocketmq.PluginWarning;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OutcomeTest {

    private static final Ledger.Counts FEW_REPEATS = new Ledger.Counts(100, 4, 0, 0);

    @Test
    void unprotectedMessagesMayRepeat() {
        Outcome outcome = new Outcome(FEW_REPEATS, List.of(resumed(Optional.of(7L))), List.of(), Set.of());

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.summary()).isEqualTo("100 delivered, 4 repeated");
    }

    @Test
    void noCauseExcusesASkipOrTheRepeatOfAProtectedMessage() {
        Outcome outcome = new Outcome(new Ledger.Counts(100, 4, 3, 2), List.of(), List.of(), Set.of(Cause.values()));

        assertThat(outcome.violations())
                .containsExactly("2 messages were skipped", "3 repeats were of protected messages");
    }

    @Test
    void aSynchronousGroupMustResumeExactly() {
        List<Outcome.Query> queries =
                List.of(resumed(Optional.of(6L)), resumed(Optional.of(8L)), resumed(Optional.empty()));

        assertThat(new Outcome(FEW_REPEATS, queries, List.of(), Set.of()).violations())
                .containsExactly(
                        "the group slow committed 7, but resumed at 6",
                        "the group slow committed 7, but resumed at 8",
                        "the group slow committed 7, but resumed at no offset");
    }

    @Test
    void aWarningNeedsItsOwnCause() {
        assertThat(warned("short-log").violations()).containsExactly("unexpected short-log");
        assertThat(warned("short-log", Cause.LOST_TAIL).violations()).isEmpty();
        assertThat(warned(PluginWarning.TIMED_OUT_LOAD, Cause.LOST_TAIL).violations())
                .hasSize(1);
        assertThat(warned(PluginWarning.TIMED_OUT_LOAD, Cause.NO_TIDEMARK_LEADER)
                        .violations())
                .isEmpty();
        assertThat(warned("diverged", Cause.values()).violations()).hasSize(1);
    }

    @Test
    void theSummaryAlsoNamesExpectedWarnings() {
        assertThat(warned("short-log", Cause.LOST_TAIL).summary()).endsWith("; expected short-log");
    }

    private static Outcome.Query resumed(Optional<Long> offset) {
        return new Outcome.Query("slow", 7, offset);
    }

    private static Outcome warned(String kind, Cause... causes) {
        return new Outcome(FEW_REPEATS, List.of(), List.of(new PluginWarning(kind, "")), Set.of(causes));
    }
}
