package io.tidemark.broker.gain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReadersTest {
    private final Readers readers = new Readers(0);

    private void follow(int seconds, long first, long second) {
        readers.scheduled("orders");
        readers.scheduled("unread");
        readers.follow(
                Map.of(
                        "orders@first",
                        Map.of(0, first),
                        "orders@second",
                        Map.of(0, second),
                        "orders@abandoned",
                        Map.of(0, 7L),
                        "plain@first",
                        Map.of(0, first)),
                TimeUnit.SECONDS.toNanos(seconds));
    }

    @Test
    void aMessageCountsForEachGroupThatStillReadsItsTopic() {
        follow(5, 1, 1);
        assertThat(readers.deliveries(100)).isEqualTo(100);

        follow(10, 2, 2);
        assertThat(readers.deliveries(100)).isEqualTo(150);

        follow(300, 3, 2);
        assertThat(readers.deliveries(100)).isEqualTo(100);
    }
}
