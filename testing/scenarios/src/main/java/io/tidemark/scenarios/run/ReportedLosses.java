package io.tidemark.scenarios.run;

import io.tidemark.advice.Loss;
import io.tidemark.advice.SiteReport;
import io.tidemark.client.TidemarkException;
import java.util.List;
import java.util.stream.Stream;

/** Compares the report's list of losses with what a scenario loses on stock. */
public final class ReportedLosses {

    private ReportedLosses() {}

    /** Checks that the report comes to have these kinds. Does nothing on the stock side. */
    public static void expect(Side side, String... kinds) throws InterruptedException {
        if (side.hasPlugin()) {
            side.stage()
                    .report()
                    .check(
                            "the report names the losses " + List.of(kinds),
                            () -> Tidemark.awaitValue(
                                    "those that it names",
                                    () -> read(side)
                                            .filter(List.of(kinds)::contains)
                                            .toList(),
                                    List.of(kinds)));
        }
    }

    private static Stream<String> read(Side side) throws TidemarkException {
        return SiteReport.decode(side.stage().tidemark().client().reportOnBrokers(false)).losses().stream()
                .map(Loss::kind);
    }
}
