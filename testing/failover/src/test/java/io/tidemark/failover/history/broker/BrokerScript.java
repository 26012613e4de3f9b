package io.tidemark.failover.history.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.failover.history.broker.Action.Claim;
import io.tidemark.failover.history.broker.Action.Describe;
import io.tidemark.failover.history.broker.Action.Listing;
import io.tidemark.failover.history.broker.Action.Watch;
import io.tidemark.failover.history.broker.Action.Write;
import io.tidemark.failover.history.broker.BrokerOperation.Status;
import io.tidemark.testkit.history.Rule;
import io.tidemark.testkit.history.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Builds a history in which each operation begins after the previous one has returned, and checks it. */
final class BrokerScript {

    static final String ROW = "orders@billing";

    private final BrokerChecker checker;
    private final List<BrokerOperation> operations = new ArrayList<>();

    BrokerScript(BrokerChecker checker) {
        this.checker = checker;
    }

    /** Creates a write to some queues of {@link #ROW}. */
    static Write write(long token, long sequence, long seen, long offset, int... queueIds) {
        return new Write(
                token,
                sequence,
                seen,
                offset,
                IntStream.of(queueIds).mapToObj(id -> new Cell(ROW, id)).toList());
    }

    /** Creates a whole row whose queues 0, 1, ... have these offsets. */
    static Row row(String name, long... offsets) {
        Map<Integer, Long> byQueue = new HashMap<>();
        IntStream.range(0, offsets.length).forEach(id -> byQueue.put(id, offsets[id]));
        return new Row(name, true, byQueue);
    }

    /** Creates a complete listing that has only {@link #ROW}, or no row if there are no offsets. */
    static Listing listing(long... offsets) {
        return new Listing(true, offsets.length == 0 ? List.of() : List.of(row(ROW, offsets)));
    }

    static Watch watch(long since, Row... rows) {
        return new Watch(since, false, List.of(rows));
    }

    /** Adds an acknowledged claim, whose session equals its token, and a description of it. */
    BrokerScript claim(long token, long previousToken, long epoch) {
        return ok(token, new Claim(previousToken, epoch, token)).ok(token, new Describe(token, epoch, token, 0, 0));
    }

    BrokerScript ok(long revision, Action action) {
        return add(Status.OK, revision, action);
    }

    BrokerScript fenced(Action action) {
        return add(Status.FENCED, 0, action);
    }

    BrokerScript unknown(Action action) {
        return add(Status.UNKNOWN, 0, action);
    }

    private BrokerScript add(Status status, long revision, Action action) {
        long nanos = 10L * operations.size();
        operations.add(new BrokerOperation("client", "n1", nanos, nanos + 5, status, revision, action));
        return this;
    }

    Verdict verdict() {
        return checker.check(new BrokerHistory(operations));
    }

    void isValid() {
        assertThat(verdict()).isInstanceOf(Verdict.Valid.class);
    }

    void isUnknown() {
        assertThat(verdict()).isInstanceOf(Verdict.Unknown.class);
    }

    void violates(Rule rule) {
        assertThat(verdict())
                .isInstanceOfSatisfying(
                        Verdict.Violation.class,
                        violation -> assertThat(violation.rule()).isEqualTo(rule));
    }
}
