package io.tidemark.broker.host.dledger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.host.log.WriteBarrier;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowerCopiesTest {
    @Test
    void aLeaderOffersAllRowsOnceAMajorityHasItsWrites() {
        AtomicInteger polls = new AtomicInteger();
        FollowerCopies copies =
                new FollowerCopies(() -> true, () -> () -> polls.incrementAndGet() > 2, Duration.ofMinutes(1));

        assertThat(copies.safeCopy(table("group,revive"))).isEqualTo(table("group,revive"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "revive | ''",
                "revive,group | group",
                "group,revive | group",
                "group,revive,group | group,group",
                "group,revive,revive | group",
                "group | group"
            })
    void aLeaderWithoutAMajorityOffersNoReviveOffsets(String rows, String offered) {
        FollowerCopies copies = new FollowerCopies(() -> true, () -> () -> false, Duration.ZERO);

        assertThat(copies.safeCopy(table(rows))).isEqualTo(table(offered));
    }

    @Test
    void aDeposedLeaderOffersNoReviveOffsets() {
        FollowerCopies copies = new FollowerCopies(() -> false, WriteBarrier.NONE, Duration.ZERO);

        assertThat(copies.safeCopy(table("group,revive"))).isEqualTo(table("group"));
    }

    private static byte[] table(String rows) {
        return ("{\"dataVersion\":{\"counter\":1},\"offsetTable\":{" + rows + "}}")
                .replace("group", "\"orders@billing\":{0:7,1:9}")
                .replace("revive", "\"rmq_sys_REVIVE_LOG_DefaultCluster@CID_RMQ_SYS_REVIVE_GROUP\":{0:3,1:4}")
                .getBytes(UTF_8);
    }
}
