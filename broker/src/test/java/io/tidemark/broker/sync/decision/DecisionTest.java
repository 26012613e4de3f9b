package io.tidemark.broker.sync.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the decision on every input: against the design page's table, and against the promises. */
class DecisionTest {

    private static final Path PAGE = Path.of("../docs/internals/broker-plugin.md");
    private static final long OFFSET = 7;

    /** A line of the page's table. */
    private record Line(String rule, int required, int excluded, String result) {
        boolean appliesTo(int facts) {
            return (facts & required) == required && (facts & excluded) == 0;
        }
    }

    private static List<Line> documented() throws IOException {
        return Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.startsWith("| rule | if | unless |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.replace("`", "").split(" *\\| *", -1))
                .map(cells -> new Line(cells[1], bits(cells[2]), bits(cells[3]), cells[4]))
                .toList();
    }

    private static int bits(String facts) {
        return Rule.all(Stream.of(facts.split(", ", -1))
                .filter(name -> !name.isEmpty())
                .map(Fact::valueOf)
                .toArray(Fact[]::new));
    }

    @Test
    void thePageListsEveryRuleInOrder() throws IOException {
        assertThat(documented())
                .extracting(Line::rule)
                .containsExactly(Stream.of(Rule.values()).map(Rule::name).toArray(String[]::new));
    }

    @ParameterizedTest
    @EnumSource
    void thePageDefinesEveryFact(Fact fact) throws IOException {
        assertThat(Files.readString(PAGE)).contains("\n| `" + fact + "` | ");
    }

    /** The 67 million inputs take about a second, because the loop allocates nothing. */
    @Test
    void everyInputMeetsTheRuleThatThePageGives() throws IOException {
        Line[] lines = documented().toArray(Line[]::new);
        Rule[] rules = Stream.of(lines).map(line -> Rule.valueOf(line.rule)).toArray(Rule[]::new);
        for (int facts = 0; facts < 1 << Fact.values().length; facts++) {
            int first = 0;
            while (!lines[first].appliesTo(facts)) {
                first++;
            }
            if (Rule.first(facts) != rules[first]) {
                assertThat(Rule.first(facts))
                        .as("facts %s", Integer.toBinaryString(facts))
                        .hasToString(lines[first].rule);
            }
        }
    }

    @Test
    void eachRuleHasTheResultThatThePageGives() throws IOException {
        for (Line line : documented()) {
            Decision decision = IntStream.of(0, Fact.ACCEPTED.bit, Rule.all(Fact.ACCEPTED, Fact.UNPROVEN))
                    .mapToObj(others -> Decision.of(new Facts(line.required | others, OFFSET)))
                    .filter(reached -> reached.rule.name().equals(line.rule))
                    .findFirst()
                    .orElseThrow();

            assertThat(decision.offset())
                    .as(line.rule)
                    .isEqualTo(line.result.startsWith("take") ? (Long) OFFSET : null);
            assertThat(decision.rule.difference == Difference.AHEAD)
                    .as(line.rule)
                    .isEqualTo(line.result.equals("keep, ahead"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MOVED", "UNPROVEN", "OBSERVER"})
    void aVetoKeepsTheOffsetAndStillTellsWhichIsLater(Fact veto) {
        Facts behind =
                new Facts(Rule.all(Fact.SAME_LOG, Fact.USABLE, Fact.RESETS_INCLUDED), null).withOffsets(1L, OFFSET);

        Decision vetoed = Decision.of(behind.with(veto, true));

        assertThat(Decision.of(behind).offset()).isEqualTo(OFFSET);
        assertThat(vetoed.offset()).isNull();
        assertThat(vetoed.difference).isEqualTo(Difference.BEHIND);
    }
}
