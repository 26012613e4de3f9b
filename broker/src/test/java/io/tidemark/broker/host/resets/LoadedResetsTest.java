package io.tidemark.broker.host.resets;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.survivor.Connection;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LoadedResetsTest {
    private static final String ROW = "orders@billing";

    private long nanos;
    private final LoadedResets resets = new LoadedResets(() -> nanos);
    private final Connection early = connection("host-a", "early", false);
    private final Connection late = connection("host-b", "late", false);

    private static Connection connection(String host, @Nullable String clientId, boolean isSecondary) {
        return new Connection(host, isSecondary) {
            @Override
            protected boolean isOpen() {
                return true;
            }

            @Override
            public @Nullable String clientId(String group) {
                return clientId;
            }
        };
    }

    @BeforeEach
    void load() {
        resets.add(ROW, 0);
    }

    @Test
    void aConsumerHasMissedAResetFromAnothersPickUpUntilItsOwn() {
        assertThat(resets.hasMissed(ROW, 0, late)).isFalse();

        resets.pickedUp(ROW, 0, early);
        assertThat(resets.hasMissed(ROW, 0, late)).isTrue();
        assertThat(resets.hasMissed(ROW, 0, connection("host-c", null, false))).isTrue();
        assertThat(resets.hasMissed(ROW, 0, early)).isFalse();
        assertThat(resets.hasMissed(ROW, 1, late)).isFalse();

        resets.pickedUp(ROW, 0, late);
        assertThat(resets.hasMissed(ROW, 0, late)).isFalse();
    }

    @Test
    void aConsumerThatReconnectsHasMissedNothing() {
        resets.pickedUp(ROW, 0, early);

        assertThat(resets.hasMissed(ROW, 0, connection("host-a", "early", false)))
                .isFalse();
    }

    @Test
    void aQueryOnTheSecondPortCountsForItsConsumer() {
        resets.pickedUp(ROW, 0, connection("host-a", null, true));

        assertThat(resets.hasMissed(ROW, 0, early)).isFalse();
        assertThat(resets.hasMissed(ROW, 0, late)).isTrue();
    }

    @Test
    void aProxysOtherConnectionsHaveMissedNothing() {
        resets.pickedUp(ROW, 0, connection("proxy", null, false));

        assertThat(resets.hasMissed(ROW, 0, connection("proxy", null, false))).isFalse();
    }

    @Test
    void aResetIsForgottenAfterTwoMinutes() {
        resets.pickedUp(ROW, 0, early);
        nanos = TimeUnit.SECONDS.toNanos(119);
        assertThat(resets.hasMissed(ROW, 0, late)).isTrue();

        nanos = TimeUnit.SECONDS.toNanos(120);

        assertThat(resets.hasMissed(ROW, 0, late)).isFalse();
        assertThat(resets.isEmpty()).isTrue();
    }
}
