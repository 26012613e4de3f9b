package io.tidemark.failover.run;

import io.tidemark.failover.history.History;
import io.tidemark.failover.history.Operation;
import io.tidemark.failover.history.OperationKind;
import io.tidemark.failover.history.Outcome;
import java.util.stream.DoubleStream;

/** How much longer acknowledged commits took during an injury than before it, at the 99th percentile. */
final class Slowdown {

    private static final double QUANTILE = 0.99;

    private Slowdown() {}

    /**
     * Compares those that were under way at some time between the two moments with those of the second half of the time before; in the
     * first half clients connect.
     *
     * @return a factor; 0 when there are none of one kind
     */
    static double of(History history, long injuredNanos, long healedNanos) {
        DoubleStream.Builder injured = DoubleStream.builder();
        DoubleStream.Builder steady = DoubleStream.builder();
        for (int i = 0; i < history.size(); i++) {
            Operation operation = history.operation(i);
            if (operation.kind() == OperationKind.COMMIT && operation.outcome() == Outcome.OK) {
                double took = (double) (operation.returnedNanos() - operation.invokedNanos());
                if (operation.returnedNanos() >= injuredNanos && operation.invokedNanos() <= healedNanos) {
                    injured.add(took);
                } else if (operation.returnedNanos() < injuredNanos && operation.invokedNanos() >= injuredNanos / 2) {
                    steady.add(took);
                }
            }
        }
        double usual = Quantile.of(steady.build(), QUANTILE);
        return usual == 0 ? 0 : Quantile.of(injured.build(), QUANTILE) / usual;
    }
}
