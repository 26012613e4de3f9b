package io.tidemark.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs random scripts. {@link SeedRun#ofProperties} selects the seeds. */
class SimulationTest {
    private static final long SEEDS_PER_BUG_MAX = 2_000;

    @Test
    void thePluginKeepsItsPromises() {
        SeedRun run = SeedRun.ofProperties();
        System.out.print(run);

        assertThat(run.hasFewEnoughFailures())
                .withFailMessage(() -> run.examples() + run)
                .isTrue();
        assertThat(run.coversEnough()).withFailMessage(run::toString).isTrue();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @Tag("slow")
    void aSeededBugIsFoundAndReducedToAFewEvents(Setup.Bug bug) {
        OptionalLong failing = LongStream.range(0, SEEDS_PER_BUG_MAX)
                .map(tried -> (likelySeed(bug) + tried) % SEEDS_PER_BUG_MAX)
                .filter(seed -> Script.of(seed, bug)
                        .failure()
                        .filter(symptoms(bug)::contains)
                        .isPresent())
                .filter(seed -> Script.of(seed, Setup.Bug.NONE).failure().isEmpty())
                .findFirst();

        assertThat(failing).isPresent();
        assertThat(Script.of(failing.orElseThrow(), bug)
                        .minimizer()
                        .removeEvents()
                        .events())
                .hasSizeLessThan(25);
    }

    /** Returns where the search starts. An outdated value only makes it slower. */
    private static long likelySeed(Setup.Bug bug) {
        return switch (bug) {
            case LOG_NOT_COMPARED -> 151;
            case REPLACED_FILE_IGNORED -> 1_001;
            case CLAMP_SAVED -> 165;
            case REPLACED_DELAY_FILE_IGNORED -> 73;
            case RISK_IGNORED -> 470;
            default -> 0;
        };
    }

    private static Set<Violation.Kind> symptoms(Setup.Bug bug) {
        return switch (bug) {
            case RESET_DROPPED, RESET_MISPLACED -> Set.of(Violation.Kind.RESET_NOT_FOLLOWED);
            // The broker reports its short log before any consumer starts.
            case PUBLISHED_BEFORE_FLUSHED -> Set.of(Violation.Kind.FALSE_NOTICE);
            case RISK_IGNORED -> Set.of(Violation.Kind.FALSE_FORECAST);
            case REPLACED_DELAY_FILE_IGNORED -> Set.of(Violation.Kind.FILE_NOT_FOLLOWED);
            case NOTICE_LOST -> Set.of(Violation.Kind.MISSING_NOTICE);
            default -> Set.of(Violation.Kind.SKIPS, Violation.Kind.REPEATS, Violation.Kind.UNPROTECTED);
        };
    }

    @Test
    void sameSeedProducesTheSameScript() {
        assertThat(Script.of(7, Setup.Bug.NONE).describe())
                .isEqualTo(Script.of(7, Setup.Bug.NONE).describe());
    }
}
