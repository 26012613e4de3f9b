package io.tidemark.server.handler.admin;

import static io.tidemark.core.protocol.RequestCode.READ_SNAPSHOT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.ReadSnapshotRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.SnapshotPartHeader;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.testkit.wire.RawClient;
import org.junit.jupiter.api.Test;

/** Request 11016: the table's file, part by part. */
class ReadSnapshotTest {

    @Test
    void fileIsServedInParts() throws Exception {
        try (ServedStore served = ServedStore.withDefaults()) {
            served.store.snapshotIs("offsets".getBytes(US_ASCII), 4);
            RawClient client = served.connect();
            client.call(served.commit(0, 1));

            RemotingCommand first = client.call(served.request(READ_SNAPSHOT, ExtFields.EMPTY));
            assertThat(first.body()).asString(US_ASCII).isEqualTo("offs");
            assertThat(SnapshotPartHeader.from(first.extFields())).isEqualTo(new SnapshotPartHeader(1, 7));
            RemotingCommand last =
                    client.call(served.request(READ_SNAPSHOT, new ReadSnapshotRequestHeader(1, 4, 5).toFields()));
            assertThat(last.body()).asString(US_ASCII).isEqualTo("ets");

            assertThat(client.call(served.request(READ_SNAPSHOT, ExtFields.of("formatLevelMax", "4")))
                            .remark())
                    .contains("formatLevelMax=4", "format level 5");

            served.store.failWith(new StoreFailure(FailureKind.REFUSED, "begin with a new one"));
            RemotingCommand rejected = client.call(served.request(READ_SNAPSHOT, ExtFields.EMPTY));
            assertThat(rejected.extFields().get("errorKind")).isEqualTo("REFUSED");
            assertThat(rejected.remark()).contains("begin with a new one");
        }
    }

    @Test
    void concurrentPartsAreLimitedAndPermitsReleased() throws Exception {
        try (ServedStore served = ServedStore.withDefaults()) {
            served.store.snapshotIs("offsets".getBytes(US_ASCII), 7);
            RawClient client = served.connect();
            client.call(served.commit(0, 1));
            Runnable release = served.store.hold();
            for (int i = 0; i < 8; i++) {
                client.send(served.request(READ_SNAPSHOT, ExtFields.EMPTY));
            }
            assertThat(client.call(served.request(READ_SNAPSHOT, ExtFields.EMPTY))
                            .code())
                    .isEqualTo(2);
            release.run();
            for (int i = 0; i < 8; i++) {
                assertThat(client.receive().code()).isZero();
            }
            for (int i = 0; i < 20; i++) {
                assertThat(client.call(served.request(READ_SNAPSHOT, ExtFields.EMPTY))
                                .code())
                        .isZero();
            }
        }
    }
}
