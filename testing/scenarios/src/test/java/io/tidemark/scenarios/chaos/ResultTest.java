package io.tidemark.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ResultTest {
    private final Result plugin = new Result(Set.of("a", "b"), 4, true);

    @Test
    void aLossCountsByBodyAndOnlyIfStockDelivers() {
        assertThat(plugin.lostAgainst(Optional.of(new Result(Set.of("a", "c"), 4, true))))
                .containsExactly("c");
        assertThat(plugin.lostAgainst(Optional.of(new Result(Set.of("a"), 4, true))))
                .isEmpty();
    }

    @Test
    void aTwinThatHasEndedEarlyExcusesNoLoss() {
        assertThat(plugin.lostAgainst(Optional.empty())).containsExactly("2 messages");
    }
}
