package io.tidemark.server.handler.offset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.client.ClaimedGroup;
import io.tidemark.client.HeldException;
import io.tidemark.client.ReadOptions;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.server.remoting.ServedStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Java client's commit after it has read a reset to 100. */
@Timeout(60)
class ResetTakeOverTest {

    private static final PositionKey KEY = PositionKey.of("", "orders", "billing", 0);
    private static final PositionKey OTHER = PositionKey.of("", "orders", "billing", 1);

    @AutoClose
    final ServedStore served = ServedStore.withDefaults();

    @AutoClose
    final TidemarkClient client = TidemarkClient.builder()
            .servers(new ServerAddress("127.0.0.1", served.listener.address().getPort()))
            .deadline(Duration.ofSeconds(50))
            .build();

    ResetTakeOverTest() throws Exception {
        client.reset(List.of(new Position(KEY, 100)));
        client.fetch(KEY, ReadOptions.linearizable().takingOver());
    }

    @Test
    void commitEndsTheHoldThatTheReadHasLeft() throws Exception {
        assertThat(served.store.held()).isOne();
        assertThat(client.fetchTimed(KEY, ReadOptions.linearizable()).mayBeReset())
                .isTrue();

        client.commit(new Position(KEY, 110));

        assertThat(client.fetch(KEY).offset()).contains(110L);
        assertThat(client.fetchTimed(KEY, ReadOptions.linearizable()).mayBeReset())
                .isFalse();
    }

    @Test
    void commitUnderAClaimEndsTheHold() throws Exception {
        ClaimedGroup claim = client.claim("billing", "", "worker");
        claim.commit(new Position(KEY, 110));
        assertThat(client.fetch(KEY).offset()).contains(110L);
    }

    @Test
    void commitEndsTheHoldsOfResetsThatWereReadOneAfterAnother() throws Exception {
        client.reset(List.of(new Position(OTHER, 50)));
        client.fetch(OTHER, ReadOptions.linearizable().takingOver());

        client.commitAll(List.of(new Position(KEY, 110), new Position(OTHER, 60)));

        assertThat(served.store.held()).isZero();
    }

    @Test
    void laterReadOfAnotherPositionIsNoReadOfARepeatedReset() throws Exception {
        client.commit(new Position(OTHER, 50));
        client.reset(List.of(new Position(KEY, 100)));
        client.fetch(OTHER, ReadOptions.linearizable().takingOver());

        assertThatThrownBy(() -> client.commitAll(List.of(new Position(KEY, 110), new Position(OTHER, 60))))
                .isInstanceOf(HeldException.class);
        assertThat(served.store.held()).isOne();
    }

    @ParameterizedTest
    @ValueSource(longs = {100, 200})
    void commitLeavesTheHoldOfALaterReset(long later) throws Exception {
        client.reset(List.of(new Position(KEY, later)));

        assertThatThrownBy(() -> client.commit(new Position(KEY, 110))).isInstanceOf(HeldException.class);
        assertThat(served.store.held()).isOne();
    }
}
