package io.tidemark.failover.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.failover.fault.FaultCatalog;
import io.tidemark.testkit.load.LoadShape;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RunPlanTest {

    private final Fault fault = FaultCatalog.named("F2").orElseThrow();

    @Test
    void consecutiveRoundsChooseIndependently() {
        RunPlan plan = new RunPlan(100, 17, Duration.ofSeconds(1), LoadShape.LIGHT, Map.of(), false);

        long changes = IntStream.range(1, plan.rounds())
                .filter(round -> firstChoice(plan, round) != firstChoice(plan, round + 1))
                .count();

        assertThat(changes).isBetween(35L, 65L);
    }

    private boolean firstChoice(RunPlan plan, int round) {
        return new Random(plan.seed(fault, round)).nextBoolean();
    }
}
