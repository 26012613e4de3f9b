package io.tidemark.broker.sync.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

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

    @Test
    void thePageStatesWhichFactsCannotHoldTogether() throws IOException {
        List<String> page = Files.readAllLines(PAGE);
        for (Fact[] pair : Facts.EXCLUDES) {
            assertThat(page).anyMatch(line -> line.matches("- `%s` excludes .*`%s`.*".formatted(pair[0], pair[1])));
            assertThatIllegalStateException()
                    .isThrownBy(() -> Decision.of(new Facts(withImplied(Rule.all(pair)), OFFSET)));
        }
        for (Fact[] pair : Facts.IMPLIES) {
            assertThat(page).anyMatch(line -> line.matches("- .*`%s`.* needs? `%s`.".formatted(pair[0], pair[1])));
            assertThatIllegalStateException().isThrownBy(() -> Decision.of(new Facts(pair[0].bit, OFFSET)));
        }
    }

    private static int withImplied(int facts) {
        int more = facts;
        for (Fact[] pair : Facts.IMPLIES) {
            more |= has(facts, pair[0]) ? pair[1].bit : 0;
        }
        return more == facts ? facts : withImplied(more);
    }

    private static boolean has(int facts, Fact fact) {
        return (facts & fact.bit) != 0;
    }

    /** Returns the promise that a broker breaks if it takes an offset with these facts, or "". */
    private static String brokenByTaking(int facts) {
        if (has(facts, Fact.OTHER_LOG)) {
            return "no offset is taken from another log";
        }
        if (has(facts, Fact.OBSERVER)) {
            return "an observer changes no offset";
        }
        if (has(facts, Fact.HELD)) {
            return has(facts, Fact.ACCEPTED) ? "" : "a reset moves only the broker that it is meant for";
        }
        if (has(facts, Fact.MOVED)) {
            return "only a reset overrules a change at this master";
        }
        boolean isImport = has(facts, Fact.UNCLAIMED) && has(facts, Fact.MISSING);
        if (has(facts, Fact.UNPROVEN) || !(has(facts, Fact.SAME_LOG) || isImport || has(facts, Fact.RELEASED))) {
            return "no proof, no change";
        }
        if (!has(facts, Fact.HIGHER) && has(facts, Fact.SAME_STAMP)) {
            return "only a reset moves an offset back";
        }
        return has(facts, Fact.USABLE) || has(facts, Fact.SAW_CHANGE) || isImport || has(facts, Fact.RELEASED)
                ? ""
                : "an operator's file yields only to what happens after it";
    }

    /** Returns all inputs whose facts can hold together. Most facts take part in no constraint, and need no check. */
    private static IntStream possibleInputs() {
        int constrained = Stream.concat(Stream.of(Facts.EXCLUDES), Stream.of(Facts.IMPLIES))
                .mapToInt(Rule::all)
                .reduce(0, (some, more) -> some | more);
        int[] free = subsets(Rule.all(Fact.values()) & ~constrained).toArray();
        return subsets(constrained)
                .filter(Facts::arePossible)
                .flatMap(facts -> IntStream.of(free).map(more -> facts | more));
    }

    private static IntStream subsets(int bits) {
        return IntStream.iterate(bits, subset -> (subset - 1) & bits).limit(1L << Integer.bitCount(bits));
    }

    @Test
    void everyPossibleInputKeepsThePromisesAndMeetsTheRuleThatThePageGives() throws IOException {
        Line[] lines = documented().toArray(Line[]::new);
        Rule[] rules = Stream.of(lines).map(line -> Rule.valueOf(line.rule)).toArray(Rule[]::new);
        possibleInputs().forEach(facts -> {
            int first = 0;
            while (!lines[first].appliesTo(facts)) {
                first++;
            }
            if (rules[first].difference.isLater() && !brokenByTaking(facts).isEmpty()) {
                assertThat(brokenByTaking(facts))
                        .as("%s with facts %s", rules[first], Integer.toBinaryString(facts))
                        .isEmpty();
            }
            if (Rule.first(facts) != rules[first]) {
                assertThat(Rule.first(facts))
                        .as("facts %s", Integer.toBinaryString(facts))
                        .hasToString(lines[first].rule);
            }
        });
    }

    @Test
    void eachRuleHasTheResultThatThePageGives() throws IOException {
        for (Line line : documented()) {
            Decision decision = IntStream.of(0, Fact.ACCEPTED.bit, Rule.all(Fact.ACCEPTED, Fact.UNPROVEN))
                    .mapToObj(others -> Decision.of(new Facts(withImplied(line.required | others), OFFSET)))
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
