package io.tidemark.cli.broker;

import io.tidemark.core.protocol.verdict.Stake;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The columns of a broker's repeats over time. */
final class StakeCells {
    static final List<String> COLUMNS = List.of("meanWithout", "peakWithout", "meanWith", "peakWith", "periodMillis");

    private StakeCells() {}

    static List<@Nullable Object> of(@Nullable Stake stake) {
        return stake == null
                ? Arrays.asList(new @Nullable Object[COLUMNS.size()])
                : Arrays.<@Nullable Object>asList(
                        stake.meanWithout(),
                        stake.peakWithout(),
                        stake.meanWith(),
                        stake.peakWith(),
                        stake.periodMillis());
    }
}
