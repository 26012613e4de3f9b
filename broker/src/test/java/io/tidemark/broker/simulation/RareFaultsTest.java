package io.tidemark.broker.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the scripts of {@code rare-faults.txt}, which are combinations of faults that few seeds draw. */
class RareFaultsTest {
    static Stream<Named<Script>> scripts() throws IOException {
        try (InputStream file = Objects.requireNonNull(RareFaultsTest.class.getResourceAsStream("rare-faults.txt"))) {
            return ScriptText.parse(new String(file.readAllBytes(), UTF_8)).entrySet().stream()
                    .map(script -> Named.of(script.getKey(), script.getValue()));
        }
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void thePluginKeepsItsPromises(Script script) {
        assertThat(script.failure()).withFailMessage(script::describe).isEmpty();
    }

    @Test
    void aPrintedScriptIsReadBackUnchanged() {
        for (long seed = 0; seed < 200; seed++) {
            Script script = Script.of(seed, Setup.Bug.NONE);
            assertThat(ScriptText.parse(ScriptText.format("name", script))).isEqualTo(Map.of("name", script));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\n NONE strikt\n STOP", "a\n NONE\n STOP SLAV", "a\n NONE\n STOP\n\na\n NONE\n CRASH"})
    void aMisspeltWordOrARepeatedNameIsRejected(String text) {
        assertThatThrownBy(() -> ScriptText.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
