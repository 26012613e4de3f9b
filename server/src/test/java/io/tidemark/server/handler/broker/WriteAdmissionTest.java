package io.tidemark.server.handler.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WriteAdmissionTest {
    private static final Duration LONG = Duration.ofMillis(501);

    private long nowMillis;
    private final WriteAdmission admission = new WriteAdmission(() -> nowMillis * 1_000_000);

    @Test
    void eachBrokerIsAdmittedOncePerPauseHoweverLongWritesWait() {
        assertThat(admission.postponeMillis("a", LONG, 800)).isZero();
        nowMillis = 300;
        assertThat(admission.postponeMillis("a", LONG, 800)).isEqualTo(500);
        assertThat(admission.postponeMillis("b", LONG, 800)).isZero();

        nowMillis = 600;
        assertThat(admission.postponeMillis("a", LONG, 800)).isZero();
        assertThat(admission.postponeMillis("a", LONG, 800)).isEqualTo(800);
    }

    @Test
    void whileWritesAreQuickOnlyALongPauseIsEnforced() {
        admission.postponeMillis("a", Duration.ZERO, 1_000);

        assertThat(admission.postponeMillis("a", Duration.ofMillis(500), 1_000)).isZero();
        assertThat(admission.postponeMillis("a", Duration.ZERO, 1_001)).isEqualTo(1_001);
    }
}
