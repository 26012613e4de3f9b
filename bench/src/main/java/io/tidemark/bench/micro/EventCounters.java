package io.tidemark.bench.micro;

import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.Result;

/** Reports a measured value through JMH's event counters, which JMH sums over all iterations and forks. */
final class EventCounters {

    private EventCounters() {}

    /** Returns what one iteration must count, so that the sum is the mean of the values. */
    static double share(double value, BenchmarkParams run) {
        return value / run.getMeasurement().getCount() / Math.max(1, run.getForks());
    }

    /** Returns the error of that mean, at the confidence level of JMH's own errors. */
    static double error(Result<?> counter) {
        return counter.getStatistics().getMeanErrorAt(0.999) * counter.getSampleCount();
    }
}
