package io.tidemark.failover.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.failover.load.ClientLoad;
import io.tidemark.failover.load.LoadShape;
import io.tidemark.failover.load.Observations;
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
    void anElectionFailsARoundThatJudgesTime() {
        Round round = round(true);

        round.requireAtMost(0, 1, "terms begun");

        assertThat(round.failures()).containsExactly("terms begun: 1, expected at most 0");
        assertThat(round.excused()).isEmpty();
    }

    @Test
    void whatIsNotJudgedIsTold() {
        Round round = round(false);

        round.requireAtMost(0, 1, "terms begun");
        round.requireWithin(Duration.ofSeconds(1), Duration.ofSeconds(2), "an answer");
        round.requireUnlessBusy(true, "nothing to tell");

        assertThat(round.failures()).isEmpty();
        assertThat(round.excused())
                .containsExactly(
                        "terms begun: 1, expected at most 0", "an answer took 2000 ms, expected at most 1000 ms");
    }

    @Test
    void anInjuryLastsAThirdOfTheRoundButNoLessThanItNeeds() {
        Round round = round(true);

        assertThat(round.holdAtLeast(Duration.ofSeconds(1))).isEqualTo(Duration.ofSeconds(2));
        assertThat(round.holdAtLeast(Duration.ofSeconds(4))).isEqualTo(Duration.ofSeconds(4));
    }

    private Round round(boolean judgesTime) {
        Observations observations = new Observations(1);
        Random random = new Random(1);
        ClientLoad load = ClientLoad.start(stage.cluster(), "nothing", NOBODY, observations, random);
        RunPlan plan = new RunPlan(1, 1, Duration.ofSeconds(6), NOBODY, Map.of(), judgesTime);
        return new Round(stage, load, observations, random, plan);
    }
}
