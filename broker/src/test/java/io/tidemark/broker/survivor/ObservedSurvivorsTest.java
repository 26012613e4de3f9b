package io.tidemark.broker.survivor;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ObservedSurvivorsTest extends SurvivorsFixture {
    ObservedSurvivorsTest() {
        super(true);
    }

    @Test
    void observerChangesNothingAndCountsTheSkipOnce() {
        promoteAndGrowTo(600);
        Client survivor = new Client("a", "a@1");
        assertThat(survivor.commit(500)).isEqualTo(500);
        assertThat(survivor.push(500, 500)).isEqualTo(SERVED);
        assertThat(survivor.push(532, 500)).isEqualTo(SERVED);
        assertThat(survivor.commit(532)).isEqualTo(532);
        saved.record(true, SECONDS.toNanos(5));
        assertThat(history)
                .singleElement()
                .asString()
                .contains("would have saved 100 messages")
                .endsWith("skips=100 mode=observe)");
    }

    @Test
    void aDeposedObserverKeepsItsLongPolls() {
        host.longPolls = 3;
        promoteAndGrowTo(400);
        host.master = false;
        pass(1);

        assertThat(host.longPolls).isEqualTo(3);
    }
}
