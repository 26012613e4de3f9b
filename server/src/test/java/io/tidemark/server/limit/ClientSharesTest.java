package io.tidemark.server.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.server.limit.ClientShares.Share;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ClientSharesTest {

    private static final long SECOND = 1_000_000_000L;

    private long now;
    private final ClientShares shares = new ClientShares(() -> now);

    private Share connect(String client) {
        return Objects.requireNonNull(shares.connect(client, 2), client);
    }

    @Test
    void eachClientHasConnectionsOfItsOwn() {
        Share first = connect("a");
        assertThat(connect("a")).isSameAs(first);
        assertThat(shares.connect("a", 2)).isNull();
        assertThat(connect("b")).isNotSameAs(first);

        shares.disconnect(first);
        assertThat(connect("a")).isSameAs(first);
    }

    @Test
    void clientOverItsRateIsRememberedUntilItsDebtIsRepaid() {
        Share greedy = connect("a");
        greedy.commits().take(60, 1, now);
        shares.disconnect(greedy);
        shares.disconnect(connect("b"));

        shares.tidy();
        assertThat(shares.size()).isEqualTo(1);
        assertThat(connect("a")).isSameAs(greedy);
        now += 60 * SECOND;
        shares.tidy();
        assertThat(shares.size()).as("while it is connected").isEqualTo(1);

        shares.disconnect(greedy);
        shares.tidy();
        assertThat(shares.size()).isZero();
    }

    @Test
    void manyAddressesDoNotFillTheMemory() {
        for (int i = 0; i < 150_000; i++) {
            Share share = connect("address " + i);
            share.commits().take(60, 1, now);
            shares.disconnect(share);
        }

        assertThat(shares.size()).isEqualTo(100_000);
    }
}
