package io.tidemark.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CoincidenceTest {
    private static Script script(String events) {
        return Objects.requireNonNull(
                ScriptText.parse("name\nCONTROLLER\n" + events).get("name"));
    }

    @Test
    void nothingExcusesASkip() {
        Script all = new Script(
                Setup.PLAIN,
                Stream.of(Event.Kind.values()).map(kind -> kind.with(0)).toList());

        assertThat(Coincidence.of(all, Violation.Kind.UNPROTECTED)).isPresent();
        assertThat(Coincidence.of(all, Violation.Kind.SKIPS)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"CONSUME, CRASH, START", "RESET, POWER_CUT, PASS, PROMOTE, CONSUME", "CONSUME, HEAL_AND_FAIL"})
    void oneFaultIsNoCoincidence(String events) {
        assertThat(Coincidence.of(script(events), Violation.Kind.UNPROTECTED)).isEmpty();
    }

    @Test
    void aSlaveIsStillReadAfterAResetInTidemark() {
        assertThat(Coincidence.of(script("STOP, RESET_IN_TIDEMARK, CONSUME, START"), Violation.Kind.UNPROTECTED))
                .contains(Coincidence.RESET_AMID_FAULTS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"STOP, RESET_IN_TIDEMARK, CONSUME, START", "RESET, CRASH, CONSUME", "STOP, PUT_BACK_FILE, START"
            })
    void nothingWorseThanStockIsExcusedAfterASingleFault(String events) {
        assertThat(Violation.Kind.values())
                .filteredOn(
                        violation -> Coincidence.of(script(events), violation).isPresent())
                .isNotEmpty()
                .allMatch(Violation.Kind::isNoWorseThanStock);
    }

    @Test
    void aRateAllowsForTheSizeOfTheSample() {
        assertThat(Coincidence.SUCCESSIVE_FAULTS.allows(8, 20_000)).isTrue();
        assertThat(Coincidence.SUCCESSIVE_FAULTS.allows(9, 20_000)).isFalse();
        assertThat(Coincidence.SUCCESSIVE_FAULTS.allows(40, 200_000)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void theSimulatorsPageHasEachKindWithItsRate(Coincidence kind) throws IOException {
        assertThat(Files.readString(Path.of("../testing/simulator.md")))
                .contains("\n| `%s` | %d | ".formatted(kind, kind.rateMax));
    }
}
