package io.tidemark.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.verdict.RejectedClient;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RejectionsTest {
    private long nowMillis = -5_000;
    private final Rejections rejections = new Rejections(() -> nowMillis);

    private void reject(String address) {
        rejections.add(new Caller(Caller.ANONYMOUS, address, ""), Rejections.Reason.TLS_REQUIRED);
    }

    @Test
    void aClientCountsOnlyWhileItKeepsTrying() {
        reject("10.0.0.7");
        reject("10.0.0.8");
        nowMillis += 3_000;
        reject("10.0.0.8");
        assertThat(rejections.lasting()).extracting(RejectedClient::address).containsExactly("10.0.0.8");

        nowMillis += 7_000;
        reject("10.0.0.7");
        assertThat(rejections.lasting()).isEmpty();
    }

    @Test
    void theNumberOfClientsIsBounded() {
        IntStream.range(0, 2 * Rejections.CLIENTS_MAX).forEach(i -> {
            reject("host" + i);
            nowMillis += 3_000;
            reject("host" + i);
            nowMillis -= 3_000;
        });
        nowMillis += 3_000;
        assertThat(rejections.lasting()).hasSize(Rejections.CLIENTS_MAX);
    }
}
