package io.tidemark.broker.sync.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the pure functions on every input. In each table, the first line that matches gives the result, and * matches all. */
class DecisionTest {
    private static final String DECISIONS = """
            log       table             resets   merged result
            UNCLAIMED *                 *        false  FILL
            UNCLAIMED *                 *        true   KEEP
            OTHER     *                 *        *      KEEP
            SHORT     LOST              *        *      FILL
            SHORT     *                 *        *      KEEP
            SAME      REPLACED          *        *      KEEP
            SAME      LACKS_POP_RECORDS *        *      KEEP
            SAME      *                 SAME     *      HIGHER
            SAME      OLDER             INCLUDED *      LOAD
            SAME      *                 INCLUDED *      HIGHER
            SAME      LOST              UNKNOWN  *      FILL
            SAME      *                 UNKNOWN  *      KEEP
            """;

    private static final String WITNESSED = """
            log  proven seen     resets result
            *    *      NOTHING  *      proven
            SAME LOAD   *        *      LOAD
            SAME *      PROGRESS *      HIGHER
            SAME *      RESET    SAME   HIGHER
            SAME *      RESET    *      LOAD
            *    *      *        *      proven
            """;

    private static final String CHANGES = """
            log       table    resets  result
            OTHER     *        *       false
            UNCLAIMED REPLACED *       true
            *         REPLACED *       false
            *         DIVERGED UNKNOWN false
            *         *        *       true
            """;

    private static final String DIFFERENCES = """
            stored   decision onlyProgress result
            equal    *        *            NONE
            only     KEEP     *            DOUBT
            only     *        *            BEHIND
            higher   LOAD     *            BEHIND
            higher   HIGHER   *            BEHIND
            higher   *        *            DOUBT
            lower    LOAD     *            RESET
            lower    *        true         AHEAD
            lower    *        false        DOUBT
            """;

    private static String lookUp(String table, Object... inputs) {
        return table.lines()
                .skip(1)
                .map(line -> line.split(" +"))
                .filter(cells -> IntStream.range(0, inputs.length)
                        .allMatch(i -> cells[i].equals("*") || cells[i].equals(inputs[i].toString())))
                .findFirst()
                .orElseThrow()[inputs.length];
    }

    @ParameterizedTest
    @EnumSource
    void everyInputHasTheListedDecision(Decision.Log log) {
        for (Decision.Table table : Decision.Table.values()) {
            for (Decision.Resets resets : Decision.Resets.values()) {
                assertThat(Decision.acceptsChanges(log, table, resets))
                        .as("%s %s", table, resets)
                        .hasToString(lookUp(CHANGES, log, table, resets));
                assertDecisions(log, table, resets, false);
                assertDecisions(log, table, resets, true);
            }
        }
    }

    private static void assertDecisions(
            Decision.Log log, Decision.Table table, Decision.Resets resets, boolean merged) {
        String proven = lookUp(DECISIONS, log, table, resets, merged);
        for (Decision.Seen seen : Decision.Seen.values()) {
            assertThat(Decision.of(log, table, resets, merged, seen))
                    .as("%s %s merged=%s %s", table, resets, merged, seen)
                    .hasToString(lookUp(WITNESSED, log, proven, seen, resets).replace("proven", proven));
        }
    }

    @ParameterizedTest
    @CsvSource({",, equal", "5, 5, equal", ", 0, only", "5, 6, higher", "5, 4, lower", "0,, lower"})
    void everyPairOfOffsetsHasTheListedDifference(@Nullable Long own, @Nullable Long stored, String relation) {
        for (Decision decision : Decision.values()) {
            for (boolean onlyProgress : List.of(false, true)) {
                Difference difference = Difference.of(decision, onlyProgress, own, stored);

                assertThat(difference)
                        .as("%s onlyProgress=%s", decision, onlyProgress)
                        .hasToString(lookUp(DIFFERENCES, relation, decision, onlyProgress));
                assertThat(difference.isTaken())
                        .isEqualTo(stored == null ? difference == Difference.RESET : decision.takes(own, stored));
            }
        }
    }
}
