package io.tidemark.server.handler.offset;

import static io.tidemark.core.protocol.RequestCode.COMMIT_OFFSETS;
import static io.tidemark.core.protocol.RequestCode.QUERY_OFFSETS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.QueryOffsetsBody;
import io.tidemark.core.protocol.QueryOffsetsResponseBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.remoting.RequestFixture;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.testkit.wire.CountedBatch;
import org.junit.jupiter.api.Test;

/** Our requests that commit and read many positions at once. */
class BatchRequestsTest extends RequestFixture {

    @Test
    void aBatchIsCommittedAtOneRevisionAndReadAtOne() throws Exception {
        RemotingCommand committed = client.call(served.commitBatch(CommitOffsetsBody.builder()
                .add("", "topic", "group", 0, 10)
                .add("broker-b", "topic", "group", 0, 20)
                .add(ServedStore.BROKER, "topic", "other", 65_535, Long.MAX_VALUE)));
        byte[] query = QueryOffsetsBody.builder()
                .add("", "topic", "other", 65_535)
                .add("", "topic", "group", 1)
                .add("broker-b", "topic", "group", 0)
                .build()
                .encode();
        RemotingCommand read = call(QUERY_OFFSETS, ExtFields.EMPTY, query);
        RemotingCommand stale = call(QUERY_OFFSETS, Consistency.STALE.toFields(), query);

        assertThat(committed.code()).isZero();
        assertThat(committed.extFields()).isEqualTo(ExtFields.of("revision", "1"));
        assertThat(read.code()).isZero();
        assertThat(read.extFields()).isEqualTo(ExtFields.of("revision", "1"));
        QueryOffsetsResponseBody offsets = QueryOffsetsResponseBody.decode(read.body());
        assertThat(offsets.offset(0)).isEqualTo(Long.MAX_VALUE);
        assertThat(offsets.found(1)).isFalse();
        assertThat(offsets.offset(2)).isEqualTo(20);
        assertThat(stale.extFields().get("stale")).isEqualTo("true");
    }

    @Test
    void aBadPositionOfABatchIsNamedAndNothingIsCommitted() throws Exception {
        assertInvalid(
                CommitOffsetsBody.builder().add("", "topic", "group", 0, 1).add("", "topic", "group", 65_536, 1),
                "positions[1].queueId");
        assertInvalid(
                CommitOffsetsBody.builder().add("", "topic", "group", 0, 1).add("", "to pic", "group", 0, 1),
                "positions[1].topic");
        assertInvalid(CommitOffsetsBody.builder().add("", "topic", "gr@up", 0, 1), "positions[0].consumerGroup");
        assertInvalid(CommitOffsetsBody.builder().add("b@", "topic", "group", 0, 1), "positions[0].bname");
        assertInvalid(CommitOffsetsBody.builder().add("", "topic", "group", 0, -1), "positions[0].offset");
        assertThat(served.store.asked()).isZero();
    }

    @Test
    void aBatchBeyondItsBoundsIsRejectedWholeByName() throws Exception {
        RemotingCommand tooManyBytes = call(COMMIT_OFFSETS, ExtFields.EMPTY, new byte[2 << 20]);
        RemotingCommand tooMany = call(COMMIT_OFFSETS, ExtFields.EMPTY, CountedBatch.of(100_000));
        RemotingCommand garbage = call(COMMIT_OFFSETS, ExtFields.EMPTY, new byte[] {1, 2, 3});
        RemotingCommand tooManyAsked = call(QUERY_OFFSETS, ExtFields.EMPTY, new byte[2 << 20]);

        assertThat(tooManyBytes.code()).isEqualTo(29);
        assertThat(tooManyBytes.remark()).contains("body");
        assertThat(tooManyBytes.extFields().get("errorKind")).isEqualTo("TOO_LARGE");
        assertThat(tooMany.code()).isEqualTo(29);
        assertThat(tooMany.remark()).contains("positions");
        assertThat(garbage.code()).isEqualTo(29);
        assertThat(tooManyAsked.code()).isEqualTo(29);
        assertThat(served.store.asked()).isZero();
        assertThat(client.call(served.commit(0, 1)).code()).isZero();
    }

    private void assertInvalid(CommitOffsetsBody.Builder body, String field) throws Exception {
        RemotingCommand response = client.call(served.commitBatch(body));
        assertThat(response.code()).isEqualTo(29);
        assertThat(response.remark()).contains(field);
    }
}
