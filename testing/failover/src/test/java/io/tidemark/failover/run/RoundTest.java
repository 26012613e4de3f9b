package io.tidemark.failover.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.load.ClientLoad;
import io.tidemark.testkit.load.LoadShape;
import io.tidemark.testkit.load.Observations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Of a cluster that is never started, and without clients. */
class RoundTest {

    private static final LoadShape NOBODY = new LoadShape(0, 0, 0, Duration.ZERO, false);

    @TempDir
    Path directory;

    private Stage stage;

    @BeforeEach
    void open() {
        stage = new Stage(directory, (logs, temporary, options) -> List.of(), false);
    }

    @AfterEach
    void close() throws IOException {
        stage.close();
    }

    @Test
    void electionFailsARoundThatEnforcesTiming() {
        Round round = round(true);

        round.requireAtMost(0, 1, "terms begun");

        assertThat(round.failures()).containsExactly("terms begun: 1, expected at most 0");
        assertThat(round.excused()).isEmpty();
    }

    @Test
    void unenforcedLimitsAreReportedAsExcused() {
        Round round = round(false);

        round.requireAtMost(0, 1, "terms begun");
        round.requireWithin(Duration.ofSeconds(1), Duration.ofSeconds(2), "a response");
        round.requireUnlessBusy(true, "nothing to tell");

        assertThat(round.failures()).isEmpty();
        assertThat(round.excused())
                .containsExactly(
                        "terms begun: 1, expected at most 0", "a response took 2000 ms, expected at most 1000 ms");
    }

    @Test
    void faultLastsAThirdOfTheRoundOrItsMinimum() {
        Round round = round(true);

        assertThat(round.holdAtLeast(Duration.ofSeconds(1))).isEqualTo(Duration.ofSeconds(2));
        assertThat(round.holdAtLeast(Duration.ofSeconds(4))).isEqualTo(Duration.ofSeconds(4));
    }

    @Test
    void quickRunFailsOnAnElectionOnlyWithALongTimeoutOnAnIdleMachine() {
        Duration timeout = Duration.ofSeconds(1);

        assertThat(failuresOfAnElection(quickPlan(true).withElectionTimeout(timeout)))
                .containsExactly("a new term");
        assertThat(failuresOfAnElection(quickPlan(false).withElectionTimeout(timeout)))
                .isEmpty();
        assertThat(failuresOfAnElection(quickPlan(true))).isEmpty();
    }

    @Test
    void aQuickRunFailsOnAResponseAfterMoreThanThreeSeconds() {
        Round round = round(quickPlan(true));

        round.requireResponseInTime(Duration.ofSeconds(3), "a read");
        round.requireResponseInTime(Duration.ofMillis(3_001), "a commit");

        assertThat(round.failures()).containsExactly("a commit took 3001 ms, expected at most 3000 ms");
    }

    private List<String> failuresOfAnElection(RunPlan plan) {
        Round round = round(plan);
        round.requireStableLeadership(false, "a new term");
        return round.failures();
    }

    private static RunPlan quickPlan(boolean exclusive) {
        return new RunPlan(1, 1, Duration.ofSeconds(6), NOBODY, Map.of(), false, exclusive);
    }

    private Round round(boolean judgesTime) {
        return round(new RunPlan(1, 1, Duration.ofSeconds(6), NOBODY, Map.of(), judgesTime));
    }

    private Round round(RunPlan plan) {
        Observations observations = new Observations(1);
        Random random = new Random(1);
        ClientLoad load = ClientLoad.start(stage.cluster(), "nothing", NOBODY, observations, random);
        return new Round(stage, load, observations, random, plan);
    }
}
