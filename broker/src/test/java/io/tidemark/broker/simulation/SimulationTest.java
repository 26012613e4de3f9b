package io.tidemark.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs random scripts. {@code -Dtidemark.test.seed=N} runs one, and {@code -Dtidemark.test.seeds=N} the first N. */
class SimulationTest {
    private static final long SEEDS = Long.getLong("tidemark.test.seeds", 1_000);
    private static final long SEEDS_PER_BUG_MAX = 2_000;

    private static OptionalLong firstFailing(LongStream seeds, Setup.Bug bug) {
        return seeds.filter(seed -> Script.of(seed, bug).violation(null).isPresent())
                .findFirst();
    }

    @Test
    void noConsumerDoesWorseThanItsStockTwin() {
        Long only = Long.getLong("tidemark.test.seed");
        OptionalLong failing =
                firstFailing(only == null ? LongStream.range(0, SEEDS) : LongStream.of(only), Setup.Bug.NONE);

        assertThat(failing)
                .withFailMessage(() -> "-Dtidemark.test.seed=" + failing.orElseThrow() + " fails with these events:\n"
                        + Script.of(failing.orElseThrow(), Setup.Bug.NONE)
                                .minimize()
                                .describe())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aSeededBugIsFoundAndReducedToAFewEvents(Setup.Bug bug) {
        OptionalLong failing = firstFailing(LongStream.range(0, SEEDS_PER_BUG_MAX), bug);

        assertThat(failing).isPresent();
        Script minimal = Script.of(failing.orElseThrow(), bug).minimize();
        assertThat(minimal.events()).hasSizeLessThan(25);
        assertThat(minimal.describe()).containsPattern("so it .*(skips|repeats) offset");
    }

    /** Each of these seeds plays a rare combination of faults that the first thousand lack. */
    @ParameterizedTest
    @ValueSource(longs = {25_582, 55_538, 63_220, 64_648, 84_507, 91_069, 92_852, 42_132})
    void aRareSeedPasses(long seed) {
        assertThat(Script.of(seed, Setup.Bug.NONE).violation(null)).isEmpty();
    }

    @Test
    void sameSeedProducesTheSameScript() {
        assertThat(Script.of(7, Setup.Bug.NONE).describe())
                .isEqualTo(Script.of(7, Setup.Bug.NONE).describe());
    }
}
