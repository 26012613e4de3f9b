package io.tidemark.scenarios.resets;

import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Platform;
import io.tidemark.scenarios.run.Scenario;
import java.util.ArrayList;
import java.util.List;

/** The list of the scenarios of {@code run resets}. */
public final class ResetScenarios {
    private ResetScenarios() {}

    /** Returns the scenarios in the order in which they run. */
    public static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>();
        for (Distribution release : List.of(Distribution.V5_5_1, Distribution.V4_9)) {
            all.add(new StuckSkip(release, false, false));
            all.add(new StuckSkip(release, false, true));
            all.add(new StuckSkip(release, true, false));
            all.add(new ReplayOnSlave(release));
            all.add(new UnstoredCommits(release));
            all.add(new SeenOutcomes(release));
        }
        // The lite pull consumer of 5.5 pulls with request 361, which a broker of 4.9 lacks.
        all.add(new SeekAfterLoad(Distribution.V5_5_1));
        all.add(new LitePullReplay(Distribution.V5_5_1));
        all.add(new LitePullSkip(Distribution.V5_5_1));
        all.add(new QuickReplay(Distribution.V5_5_1));
        all.add(new EndingHolds(Distribution.V5_5_1));
        all.add(new SkipOnSlave(Distribution.V5_5_1));
        all.add(new RejectedChanges(Platform.V5_5_1));
        all.add(new RejectedChanges(Platform.V4_9));
        all.add(new ManyPauses());
        all.add(new CommitAfterSearch());
        all.add(new BroadcastingReset());
        all.add(new AsOfWhileRunning());
        all.add(new ImportWhileRunning());
        all.add(new QueriesAtPromotion());
        return all;
    }
}
