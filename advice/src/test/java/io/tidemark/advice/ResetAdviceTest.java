package io.tidemark.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.ResetObservation;
import io.tidemark.core.protocol.lag.ResetState;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ResetAdviceTest {
    private static ResetAdvice.Queue queue(ResetObservation seen, long offset, long target, @Nullable Long from) {
        GroupLagBody.Reset reset =
                new GroupLagBody.Reset(seen.state().token(), "app", "host:5", seen.token(), target, from, 80L);
        return new ResetAdvice.Queue(seen.state(), "orders queue 0", offset, 1L, reset, true);
    }

    private static String advice(ResetObservation seen) {
        List<ResetAdvice.Queue> queues = List.of(queue(seen, 100, 100, null));
        return ResetAdvice.followed(queues)
                .orElseGet(() -> ResetAdvice.steps("billing", queues).get(0).text());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            163 | 100 | 200 | got the messages again from offset 100, and is at 163 of 200.
            250 | 100 | 200 | got the messages again from offset 100, and has committed 100 of those 100.
            410 | 400 | 10  | continued from offset 400.
            163 | 100 |     | continued from offset 100.
            """)
    void aFollowedResetSaysWhereTheGroupIs(long offset, long target, @Nullable Long from, String progress) {
        assertThat(ResetAdvice.followed(List.of(queue(ResetObservation.CONTINUED, offset, target, from))))
                .contains("The reset was followed in orders queue 0. The group " + progress);
    }

    @Test
    void aSkipNamesTheMessagesThatALitePullConsumerStillDelivers() {
        assertThat(ResetAdvice.followed(List.of(queue(ResetObservation.CONTINUED_WITH_CACHE, 190, 190, 180L)))
                        .orElseThrow())
                .contains("continued from offset 190. A lite pull consumer had already fetched messages before that");
    }

    @Test
    void theReplaysOfSeveralQueuesAreAdded() {
        List<ResetAdvice.Queue> queues = List.of(
                queue(ResetObservation.CONTINUED, 163, 100, 200L), queue(ResetObservation.CONTINUED, 90, 50, 70L));

        assertThat(ResetAdvice.followed(queues).orElseThrow())
                .endsWith("from the new offsets, and has committed 83 of those 120.");
    }

    @ParameterizedTest
    @EnumSource
    void adviceNamesOnlyCausesThatFitTheObservation(ResetObservation seen) {
        String advice = advice(seen);

        assertThat(advice.contains("pause")).isEqualTo(seen == ResetObservation.PAUSING);
        assertThat(advice.contains("restart the consumer"))
                .isEqualTo(
                        List.of(ResetObservation.NOT_PULLING, ResetObservation.NOT_CONTINUED, ResetObservation.UNMOVED)
                                .contains(seen));
        assertThat(advice.contains("cannot tell"))
                .isEqualTo(
                        List.of(ResetObservation.CONTINUED_AFTER_LOAD, ResetObservation.SOUGHT, ResetObservation.UNSEEN)
                                .contains(seen));
        assertThat(advice.contains("was followed")).isEqualTo(seen.state() == ResetState.FOLLOWED);
    }

    @ParameterizedTest
    @EnumSource
    void adviceToRestartOrToWaitNeedsAQueueThatIsStuck(ResetObservation seen) {
        ResetAdvice.Queue stuck = queue(seen, 100, 100, null);
        ResetAdvice.Queue healthy = new ResetAdvice.Queue(stuck.state(), stuck.name(), 100, 1L, stuck.reset(), false);

        assertThat(ResetAdvice.steps("billing", List.of(healthy)))
                .noneMatch(step -> step.text().contains("restart the consumer")
                        || step.text().contains("Do not reset again"));
    }

    @Test
    void eachKindHasItsOwnStepAndALossComesFirst() {
        List<ResetAdvice.Queue> queues = List.of(
                queue(ResetObservation.NOT_SUBSCRIBED, 100, 100, null),
                queue(ResetObservation.CONTINUED, 110, 100, null),
                queue(ResetObservation.OWN_OFFSET, 80, 100, null));

        assertThat(ResetAdvice.followed(queues)).isEmpty();
        assertThat(ResetAdvice.steps("billing", queues))
                .satisfiesExactly(
                        lost -> assertThat(lost.text())
                                .contains("the consumer app at host:5 chose its own offset, 80."),
                        waiting -> assertThat(waiting.text()).contains("do not read this topic"));
    }
}
