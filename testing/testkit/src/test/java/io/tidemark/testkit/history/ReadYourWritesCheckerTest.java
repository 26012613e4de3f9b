package io.tidemark.testkit.history;

import static io.tidemark.testkit.history.Verdicts.requireValid;
import static io.tidemark.testkit.history.Verdicts.requireViolation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadYourWritesCheckerTest {

    private final ReadYourWritesChecker checker = new ReadYourWritesChecker();

    @Test
    void aReadThatOvertakesItsClientsCommitIsLinearizableButAViolation() {
        History history = HistoryScript.of(
                "a@n1 0..1 commit x=1 ok 1",
                "a@n1 2..9 commit x=2 ok 3",
                "a@n1 3..8 commit y=1 ok 2",
                "a@n1 4..5 query x=1 ok 2");

        requireValid(new RevisionOrderChecker(0).check(history));
        requireViolation(checker.check(history), Rule.READ_YOUR_WRITES, 1, 3);
    }

    @ParameterizedTest
    @CsvSource({
        "a@n1 0..9 commit x=1 ok 5, a@n1 1..8 query x=1 ok 5",
        "a@n1 0..9 commit x=1 ok 5, b@n1 1..2 query x=nothing ok 4",
        "a@n1 0..9 commit x=1 ok 5, a@n2 1..2 query x=nothing ok 4",
        "a@n1 0..9 commit x=1 ok 5, a@n1 1..2 stale x=nothing ok 4",
        "a@n1 0..9 commit x=1 ok 5, a@n1 1..2 query x=nothing refused",
        "a@n1 0..9 commit x=1 refused, a@n1 1..2 query x=nothing ok 4",
        "a@n1 0..9 commit x=1 unknown, a@n1 1..2 query x=nothing ok 4",
        "a@n1 0..9 query x=nothing ok 4, a@n1 1..2 commit x=1 ok 5"
    })
    void onlyAnEarlierSuccessfulCommitOfTheSameConnectionMustBeSeen(String first, String second) {
        requireValid(checker.check(HistoryScript.of(first, second)));
    }
}
