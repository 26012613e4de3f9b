package io.tidemark.scenarios.run;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;

class ShownOutputTest {

    private static final String PRINTED = """
            broker    state      master           lag
            broker-a  PROTECTED  127.0.0.1:40123  1,200
            broker-b  UNKNOWN    -                0

            Checked at 2027-01-05T14:00:07Z (in 0.3 s).
            """;

    @Test
    void acceptsOtherNumbersAndWidthsAndOmissions() {
        ShownOutput shown = new ShownOutput("""
                broker-a PROTECTED 10.0.0.7:10911 5
                ...
                Checked at 2026-12-01T03:10:00Z ...
                """);

        assertThatCode(() -> shown.requireIn(PRINTED)).doesNotThrowAnyException();
    }

    @Test
    void rejectsAnotherWord() {
        assertRejects("broker-a  OBSERVING  127.0.0.1:40123  1,200", "");
    }

    @Test
    void rejectsPartOfALineWithoutAnOmission() {
        assertRejects("broker-a  PROTECTED", "");
    }

    @Test
    void rejectsANumberWhereNoneIsPrinted() {
        assertRejects("broker-b  UNKNOWN  127.0.0.1:40123  0", "");
    }

    @Test
    void rejectsAnotherOrder() {
        assertRejects("broker-a ...", "broker-b ...\n");
    }

    private static void assertRejects(String line, String earlierLines) {
        assertThatIllegalStateException()
                .isThrownBy(() -> new ShownOutput(earlierLines + line).requireIn(PRINTED))
                .withMessageStartingWith("the page shows '" + line + "'");
    }
}
