package io.tidemark.broker.survivor;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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
                .hasSize(2)
                .last()
                .asString()
                .contains("would have saved 100 messages")
                .endsWith("skips=100 mode=observe)");
    }

    @Test
    void observerRecordsTheSkippedOffsetsOfEachQueue() {
        promoteAndGrowTo(450);
        skip("orders", "billing", 2);
        saved.record(true, SECONDS.toNanos(5));

        assertThat(history.get(0))
                .isEqualTo("skipped: the group never received these messages"
                        + " (topic=orders queues=0:400-449,1:400-449 group=billing)");
    }

    @Test
    void theSkipEndsWhereTheBrokerHasMovedTheConsumer() {
        promoteAndGrowTo(450);
        Client survivor = new Client("a", "a@1");
        assertThat(survivor.push(500, 500)).isEqualTo(SERVED);

        // The queue grows before the broker corrects that pull, and again before it corrects the next.
        host.end = 453;
        assertThat(survivor.push(500, 500)).isEqualTo(SERVED);
        host.end = 470;
        assertThat(survivor.push(456, 456)).isEqualTo(SERVED);
        assertThat(survivor.push(470, 470)).isEqualTo(SERVED);

        saved.record(true, SECONDS.toNanos(5));
        assertThat(history).last().asString().contains("skips=56 ");
    }

    @Test
    void aNodeCanCutOnlyTheGroupFromARecordAndTheirNumberIsBounded() {
        promoteAndGrowTo(450);
        skip("%RETRY%" + "g".repeat(255), "g".repeat(255), 1);
        skip("t".repeat(127), "g".repeat(255), 1_500);
        saved.record(true, SECONDS.toNanos(5));

        List<String> ranges = history.subList(0, history.size() - 1);
        assertThat(ranges)
                .allSatisfy(note -> assertThat(note.indexOf(" group=")).isLessThan(253));
        assertThat(String.join("", ranges).split(":400-449", -1)).hasSize(1_000 + 1);
        assertThat(history).last().asString().contains("skips=" + 1_501 * 50);
    }

    private void skip(String topic, String group, int queues) {
        Client client = new Client("a", "a@1");
        for (int queueId = 0; queueId < queues; queueId++) {
            assertThat(survivors.pull(client, new GroupQueue(topic, group, queueId), new Pull(500, 500, false)))
                    .isNull();
        }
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
