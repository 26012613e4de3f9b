package io.tidemark.server.remoting;

import static io.tidemark.core.protocol.RequestCode.INVOKE_BROKER_TO_RESET_OFFSET;
import static io.tidemark.core.protocol.RequestCode.RESET_OFFSETS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.server.settings.LimitSettings;
import io.tidemark.testkit.wire.RawClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clients that want more of a node than they may, and others beside them. */
class ClientLimitsTest {

    /** Where on loopback the others are. */
    private static final byte[] OTHER_ADDRESS = {127, 0, 0, 2};

    private static ServedStore served(LimitSettings limits) throws ListenException {
        return new ServedStore(ServedStore.settings(100, limits, Duration.ofMinutes(2)));
    }

    private static RawClient connectFromElsewhere(ServedStore served) throws IOException {
        return RawClient.over(new Socket(
                served.listener.address().getAddress(),
                served.listener.address().getPort(),
                InetAddress.getByAddress(OTHER_ADDRESS),
                0));
    }

    @Test
    void oneAddressCannotUseAllConnections() throws Exception {
        try (CapturedLog log = new CapturedLog(RemotingListener.class);
                ServedStore served = served(new LimitSettings(3, 0, 0, 0, 0, 100, 0))) {
            List<RawClient> greedy = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                greedy.add(served.connect());
                assertThat(greedy.get(i).call(served.commit(0, i)).code()).isZero();
            }
            for (int i = 0; i < 200; i++) {
                try (RawClient surplus = RawClient.connect(served.listener.address())) {
                    assertThat(surplus.awaitClosed()).isZero();
                }
            }
            assertThat(served.written(log))
                    .first()
                    .asString()
                    .contains("closing connection remote=/127.0.0.1:", "connectionsPerAddressMax=3");
            assertThat(served.limited).hasSize(200).containsOnly(ClientLimit.ADDRESS_CONNECTIONS);

            try (RawClient other = connectFromElsewhere(served)) {
                assertThat(other.call(served.commit(0, 4)).code()).isZero();
            }
            greedy.get(0).close();
            await().untilAsserted(
                            () -> assertThat(served.listener.connections()).isEqualTo(2));
            assertThat(served.connect().call(served.commit(0, 5)).code()).isZero();
        }
    }

    @Test
    void commitRateLimitRejectsOnlyTheOffendingClient() throws Exception {
        // Ten at once, and then one a second: the test would have to take minutes for all to be let through.
        int commits = 1_000;
        try (CapturedLog log = new CapturedLog(RemotingListener.class);
                ServedStore served = served(new LimitSettings(0, 0, 1, 0, 0, 100, 0));
                RawClient other = connectFromElsewhere(served)) {
            RawClient greedy = served.connect();
            ByteArrayOutputStream frames = new ByteArrayOutputStream();
            for (int i = 0; i < commits; i++) {
                frames.writeBytes(RemotingFrameCodec.encode(served.commit(0, i)));
            }
            greedy.send(frames.toByteArray());
            assertThat(other.call(served.commit(1, 1)).code()).isZero();
            int rejected = 0;
            for (int i = 0; i < commits; i++) {
                RemotingCommand response = greedy.receive();
                if (response.code() != ResponseCode.SUCCESS) {
                    rejected++;
                    assertThat(response.code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
                    assertThat(response.remark()).contains("address=127.0.0.1", "commitsPerSecondPerAddressMax=1");
                }
            }
            assertThat(rejected).isBetween(commits / 2, commits - 10);
            assertThat(served.limited).hasSize(rejected).containsOnly(ClientLimit.ADDRESS_COMMITS);
            assertThat(served.written(log))
                    .first()
                    .asString()
                    .contains("rejected remote=/127.0.0.1:", "address=127.0.0.1 commits");

            greedy.close();
            RawClient again = served.connect();
            for (int i = 0; i < 100; i++) {
                again.call(served.commit(0, i));
            }
            assertThat(served.limited).as("after connecting anew").hasSizeGreaterThan(rejected);
            assertThat(other.call(served.commit(1, 2)).code()).isZero();
        }
    }

    @Test
    void oversizedBatchIsAcceptedAndChargedToLaterCommits() throws Exception {
        CommitOffsetsBody.Builder batch = CommitOffsetsBody.builder();
        for (int i = 0; i < 1_000; i++) {
            batch.add("", "topic", "group", i, 1);
        }
        try (ServedStore served = served(new LimitSettings(0, 0, 1, 0, 0, Long.MAX_VALUE, 0))) {
            RawClient client = served.connect();
            assertThat(client.call(served.commitBatch(batch)).code()).isZero();

            RemotingCommand rejected = client.call(served.commitBatch(batch));
            assertThat(rejected.code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
            assertThat(rejected.extFields().require("errorKind")).isEqualTo("BUSY");
            assertThat(client.call(served.query(0)).code()).isZero();
        }
    }

    @Test
    void resetCountsAgainstTheCommitRate() throws Exception {
        CommitOffsetsBody.Builder positions = CommitOffsetsBody.builder();
        for (int i = 0; i < 1_000; i++) {
            positions.add("", "topic", "group", i, 1);
        }
        byte[] body = positions.build().encode();
        try (ServedStore served = served(new LimitSettings(0, 0, 1, 0, 0, Long.MAX_VALUE, 0))) {
            RawClient client = served.connect();
            assertThat(client.call(served.request(RESET_OFFSETS, ExtFields.EMPTY, body))
                            .code())
                    .isZero();

            assertThat(client.call(served.request(RESET_OFFSETS, ExtFields.EMPTY, body))
                            .code())
                    .isEqualTo(ResponseCode.SYSTEM_BUSY);
            assertThat(client.call(served.commit(0, 1)).code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        }
    }

    @Test
    void aResetByAShiftCountsForEachQueueThatItMoves() throws Exception {
        try (ServedStore served = served(new LimitSettings(0, 0, 1, 0, 0, Long.MAX_VALUE, 0));
                RawClient other = connectFromElsewhere(served)) {
            CommitOffsetsBody.Builder positions = CommitOffsetsBody.builder();
            for (int i = 0; i < 1_000; i++) {
                positions.add("", "topic", "group", i, 1);
            }
            assertThat(other.call(served.commitBatch(positions)).code()).isZero();
            RawClient client = served.connect();
            ExtFields shift = ExtFields.builder()
                    .add("topic", "topic")
                    .add("group", "group")
                    .add("shift", 1)
                    .build();
            assertThat(client.call(served.request(INVOKE_BROKER_TO_RESET_OFFSET, shift))
                            .code())
                    .isZero();

            assertThat(client.call(served.commit(0, 1)).code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        }
    }

    @Test
    void addressAtItsLimitCanOnlyMoveExistingPositions() throws Exception {
        try (ServedStore served = served(new LimitSettings(0, 0, 0, 0, 2, 100, 0))) {
            RawClient client = served.connect();
            for (int queue : List.of(0, 0, 0, 1)) {
                assertThat(client.call(served.commit(queue, 1)).code()).isZero();
            }
            RemotingCommand rejected = served.connect().call(served.commit(2, 1));
            assertThat(rejected.code()).isEqualTo(ResponseCode.NO_SPACE);
            assertThat(rejected.remark()).contains("address=127.0.0.1", "newPositionsPerHourPerAddressMax=2");
            assertThat(served.limited).containsExactly(ClientLimit.ADDRESS_POSITIONS);
            assertThat(client.call(served.commit(1, 2)).code()).isZero();
        }
    }

    @Test
    void commitsCreateNoPositionsInTheReserveButOperatorsDo() throws Exception {
        try (ServedStore served = served(new LimitSettings(0, 0, 0, 0, 0, 5, 2))) {
            RawClient client = served.connect();
            for (int queue = 0; queue < 3; queue++) {
                assertThat(client.call(served.commit(queue, 1)).code()).isZero();
            }
            RemotingCommand rejected = client.call(served.commit(3, 1));
            assertThat(rejected.code()).isEqualTo(ResponseCode.NO_SPACE);
            assertThat(rejected.remark()).contains("positionsReserved=2 of positionsMax=5");
            assertThat(served.limited).containsExactly(ClientLimit.NEW_POSITIONS);
            assertThat(client.call(served.commit(2, 2)).code()).isZero();

            CommitOffsetsBody.Builder reset = CommitOffsetsBody.builder().add("", "topic", "group", 3, 7);
            assertThat(client.call(served.request(
                                    RESET_OFFSETS,
                                    ExtFields.EMPTY,
                                    reset.build().encode()))
                            .code())
                    .isZero();
            assertThat(client.call(served.query(3)).code()).isZero();
            assertThat(client.call(served.commit(3, 8)).code()).isZero();
        }
    }
}
