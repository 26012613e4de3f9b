package io.tidemark.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs random scripts. {@link SeedRun#ofProperties} selects the seeds. */
class SimulationTest {
    private static final long SEEDS_PER_BUG_MAX = 2_000;

    @Test
    void thePluginKeepsItsPromises() {
        SeedRun run = SeedRun.ofProperties();
        System.out.print(run);

        assertThat(run.failures).withFailMessage(() -> run.examples() + run).isEmpty();
        assertThat(run.coversEnough()).withFailMessage(run::toString).isTrue();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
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
        assertThat(Script.of(failing.orElseThrow(), bug).minimize().events()).hasSizeLessThan(25);
    }

    /** Returns where the search starts. An outdated value only makes it slower. */
    private static long likelySeed(Setup.Bug bug) {
        return switch (bug) {
            case LOG_NOT_COMPARED -> 85;
            case REPLACED_FILE_IGNORED -> 243;
            case CLAMP_SAVED -> 400;
            case REPLACED_DELAY_FILE_IGNORED -> 574;
            case RISK_IGNORED -> 758;
            default -> 0;
        };
    }

    private static Set<Violation.Kind> symptoms(Setup.Bug bug) {
        return switch (bug) {
            case RESET_DROPPED, RESET_MISPLACED -> Set.of(Violation.Kind.RESET_NOT_FOLLOWED);
            // The broker reports its short log before any consumer starts.
            case PUBLISHED_BEFORE_FLUSHED -> Set.of(Violation.Kind.FALSE_NOTICE);
            case RISK_IGNORED -> Set.of(Violation.Kind.FALSE_FORECAST);
            case NOTICE_LOST -> Set.of(Violation.Kind.MISSING_NOTICE);
            default -> Set.of(Violation.Kind.SKIPS, Violation.Kind.REPEATS, Violation.Kind.UNPROTECTED);
        };
    }

    /** Each of these seeds plays a rare combination of faults that the first thousand lack. */
    @ParameterizedTest
    @ValueSource(
            longs = {
                13_422,
                13_493,
                14_944,
                15_243,
                15_555,
                17_917,
                22_144,
                25_966,
                26_296,
                28_329,
                28_330,
                34_202,
                34_512,
                40_369,
                40_811,
                40_957,
                42_773,
                6_752,
                15_644,
                33_587,
                35_822,
                43_742,
                49_155,
                1_003_603,
                1_007_457,
                1_009_440,
                1_019_501,
                2_001_236,
                2_010_727,
                2_013_501,
                2_024_056,
                2_030_295,
                2_037_347,
                2_050_155,
                2_055_696,
                3_032_297,
                3_032_704,
                3_036_979,
                3_004_060,
                3_006_155,
                3_017_864,
                3_035_432,
                3_035_806,
                4_006_651,
                4_015_553,
                5_019_033,
                5_028_206,
                6_039_260,
                6_098_902,
                6_015_183,
                6_052_676,
                6_009_888,
                5_018_834,
                6_033_357,
                1_742,
                6_069_994,
                5_019_873,
                6_018_058,
                6_086_984,
                6_090_835,
                6_008_303,
                6_068_429,
                7_001_112,
                7_023_939,
                3_008_824,
                7_026_221,
                7_063_709,
                9_012_645,
                10_008_874
            })
    void aRareSeedPasses(long seed) {
        assertThat(Script.of(seed, Setup.Bug.NONE).failure()).isEmpty();
    }

    @Test
    void sameSeedProducesTheSameScript() {
        assertThat(Script.of(7, Setup.Bug.NONE).describe())
                .isEqualTo(Script.of(7, Setup.Bug.NONE).describe());
    }
}
