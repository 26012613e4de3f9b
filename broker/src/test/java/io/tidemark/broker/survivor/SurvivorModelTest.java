package io.tidemark.broker.survivor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.survivor.SurvivorModel.Slaves;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SurvivorModelTest {
    private static LongStream seeds() {
        Long only = Long.getLong("tidemark.test.seed");
        long first = Long.getLong("tidemark.test.firstSeed", 0);
        return only != null ? LongStream.of(only) : LongStream.range(first, first + 1_000);
    }

    @ParameterizedTest
    @EnumSource(names = {"REJECT", "FINISH_POLLS", "SERVE"})
    void nothingIsCorrectedOnAWholeLog(Slaves slaves) {
        assertThat(seeds().filter(seed -> new SurvivorModel(seed, slaves).needlessCorrections > 0))
                .as("failing seeds")
                .isEmpty();
    }

    /** Where slaves serve pulls, a master cannot tell each survivor from their readers. */
    @Test
    void noMessageIsSkippedWhereOnlyTheMasterServes() {
        assertThat(seeds().filter(seed -> new SurvivorModel(seed, Slaves.REJECT).skipped > 0))
                .as("failing seeds")
                .isEmpty();
    }

    @Test
    void theModelHasSurvivorsSkipsAndPollsThatOutliveARole() {
        assertThat(occurs(Slaves.REJECT, model -> model.corrections)).isTrue();
        assertThat(occurs(Slaves.SERVE, model -> model.skipped)).isTrue();
        assertThat(occurs(Slaves.SERVE, model -> model.pollsAcrossRoles)).isTrue();
        assertThat(occurs(Slaves.FINISH_POLLS_UNKNOWN, model -> model.needlessCorrections))
                .isTrue();
    }

    private static boolean occurs(Slaves slaves, ToIntFunction<SurvivorModel> count) {
        return LongStream.range(0, 1_000).anyMatch(seed -> count.applyAsInt(new SurvivorModel(seed, slaves)) > 0);
    }
}
