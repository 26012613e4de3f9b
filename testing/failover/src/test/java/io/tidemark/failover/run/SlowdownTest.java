package io.tidemark.failover.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.history.History;
import io.tidemark.testkit.history.Operation;
import io.tidemark.testkit.history.OperationKind;
import io.tidemark.testkit.history.OperationPosition;
import io.tidemark.testkit.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class SlowdownTest {

    private static final long FAULT_BEGAN = 1_000;
    private static final long HEALED = 2_000;

    private final List<Operation> operations = new ArrayList<>();

    @Test
    void commitThatOverlapsTheFaultCountsForIt() {
        commit(Outcome.OK, 600, 610);
        commit(Outcome.OK, 990, 1_020);
        assertThat(slowdown()).isEqualTo(3);

        commit(Outcome.OK, 1_990, 2_040);
        assertThat(slowdown()).isEqualTo(5);
    }

    @Test
    void slowestPercentOfCommitsIsIgnored() {
        commit(Outcome.OK, 600, 610);
        for (int i = 0; i < 99; i++) {
            commit(Outcome.OK, 1_100, 1_120);
        }
        commit(Outcome.OK, 1_100, 1_900);

        assertThat(slowdown()).isEqualTo(2);
    }

    @Test
    void baselineExcludesTheStartAndEndOfARound() {
        commit(Outcome.OK, 0, 400);
        commit(Outcome.OK, 600, 610);
        commit(Outcome.OK, 1_100, 1_120);
        commit(Outcome.OK, 2_100, 2_900);

        assertThat(slowdown()).isEqualTo(2);
    }

    @Test
    void unacknowledgedCommitsAreIgnored() {
        commit(Outcome.OK, 600, 610);
        commit(Outcome.UNKNOWN, 1_100, 1_900);

        assertThat(slowdown()).isZero();
    }

    private double slowdown() {
        return Slowdown.of(History.of(operations), FAULT_BEGAN, HEALED);
    }

    private void commit(Outcome outcome, long invokedNanos, long returnedNanos) {
        int number = operations.size();
        OperationPosition position =
                new OperationPosition(PositionKey.of("", "orders", "billing", 0), OptionalLong.of(number));
        operations.add(new Operation(
                number,
                "client",
                "n1",
                OperationKind.COMMIT,
                invokedNanos,
                returnedNanos,
                outcome,
                outcome == Outcome.OK ? number + 1 : 0,
                List.of(position)));
    }
}
