package io.tidemark.failover.run;

import io.tidemark.testkit.history.History;
import io.tidemark.testkit.history.Operation;
import io.tidemark.testkit.history.OperationKind;
import io.tidemark.testkit.history.Outcome;
import java.util.stream.DoubleStream;

/** The factor by which a fault raises the p99 latency of acknowledged commits. */
final class Slowdown {

    private static final double QUANTILE = 0.99;

    private Slowdown() {}

    /**
     * Compares the commits in flight between the two times with those in the second half of the time before. The first half
     * is left out, because clients connect then.
     *
     * @return a factor, or 0 if either set is empty
     */
    static double of(History history, long faultBeganNanos, long healedNanos) {
        DoubleStream.Builder during = DoubleStream.builder();
        DoubleStream.Builder steady = DoubleStream.builder();
        for (int i = 0; i < history.size(); i++) {
            Operation operation = history.operation(i);
            if (operation.kind() == OperationKind.COMMIT && operation.outcome() == Outcome.OK) {
                double took = (double) (operation.returnedNanos() - operation.invokedNanos());
                if (operation.returnedNanos() >= faultBeganNanos && operation.invokedNanos() <= healedNanos) {
                    during.add(took);
                } else if (operation.returnedNanos() < faultBeganNanos
                        && operation.invokedNanos() >= faultBeganNanos / 2) {
                    steady.add(took);
                }
            }
        }
        double usual = Quantile.of(steady.build(), QUANTILE);
        return usual == 0 ? 0 : Quantile.of(during.build(), QUANTILE) / usual;
    }
}
