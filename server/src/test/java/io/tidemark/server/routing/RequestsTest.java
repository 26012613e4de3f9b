package io.tidemark.server.routing;

import static io.tidemark.core.protocol.RequestCode.COMMIT_OFFSETS;
import static io.tidemark.core.protocol.RequestCode.GET_ALL_CONSUMER_OFFSET;
import static io.tidemark.core.protocol.RequestCode.NODE_STATUS;
import static io.tidemark.core.protocol.RequestCode.QUERY_OFFSETS;
import static io.tidemark.core.protocol.RequestCode.REPLACE_MEMBER;
import static io.tidemark.core.protocol.RequestCode.TRANSFER_LEADERSHIP;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.QueryOffsetsBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.SerializeType;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.remoting.RequestFixture;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What all requests have in common, and every way they can fail, over a socket. */
class RequestsTest extends RequestFixture {

    private static final Map<FailureKind, Integer> CODES = Map.of(
            FailureKind.BUSY, 2,
            FailureKind.UNAVAILABLE, 14,
            FailureKind.OUTCOME_UNKNOWN, 4001,
            FailureKind.NO_SPACE, 4003,
            FailureKind.TOO_LARGE, 29,
            FailureKind.FENCED, 4004,
            FailureKind.CONDITION_FAILED, 4005,
            FailureKind.REFUSED, 1);

    @ParameterizedTest
    @EnumSource(value = FailureKind.class, mode = EnumSource.Mode.EXCLUDE, names = "HELD") // TableChangeRequestsTest
    void everyFailureOfTheStoreHasItsCodeItsKindAndARemark(FailureKind kind) throws Exception {
        served.store.failWith(new StoreFailure(kind, "because"));

        for (RemotingCommand request : new RemotingCommand[] {
            served.commit(0, 1),
            served.query(0),
            served.commitBatch(CommitOffsetsBody.builder().add("", "topic", "group", 0, 1)),
            served.request(
                    QUERY_OFFSETS,
                    ExtFields.EMPTY,
                    QueryOffsetsBody.builder()
                            .add("", "topic", "group", 0)
                            .build()
                            .encode()),
            served.request(GET_ALL_CONSUMER_OFFSET, ExtFields.EMPTY),
            served.request(TRANSFER_LEADERSHIP, ExtFields.EMPTY),
        }) {
            RemotingCommand response = client.call(request);

            assertThat(response.code()).as(request.toString()).isEqualTo(CODES.get(kind));
            assertThat(response.remark()).isEqualTo("because");
            assertThat(response.extFields().get("errorKind")).isEqualTo(kind.name());
        }
    }

    @ParameterizedTest
    @EnumSource(SerializeType.class)
    void anUnknownCodeIsNotSupported(SerializeType type) throws Exception {
        RemotingCommand response =
                client.call(served.request(10, ExtFields.EMPTY).withSerializeType(type));

        assertThat(response.code()).isEqualTo(3);
        assertThat(response.remark()).isEqualTo(" request type 10 not supported");
        assertThat(client.call(served.commit(0, 1)).code()).isZero();
    }

    @Test
    void internalErrorGetsAResponseAndTheConnectionStaysUsable() throws Exception {
        served.store.throwing(new IllegalStateException("broken"));
        RemotingCommand response = client.call(served.commit(0, 1));
        served.store.throwing(null);

        assertThat(response.code()).isEqualTo(1);
        assertThat(response.remark()).isEqualTo("internal error, see the node's log");
        assertThat(response.extFields().get("errorKind")).isEqualTo(ErrorKind.INTERNAL.name());
        assertThat(client.call(served.commit(0, 1)).code()).isZero();
    }

    @ParameterizedTest
    @EnumSource(SerializeType.class)
    void aOnewayRequestNeverGetsAResponse(SerializeType type) throws Exception {
        RemotingCommand[] requests = {
            served.commit(0, 5),
            served.commit(65_536, 5),
            served.query(0),
            served.query(9),
            served.request(10, ExtFields.EMPTY),
            served.request(COMMIT_OFFSETS, ExtFields.EMPTY, new byte[] {9}),
            served.request(GET_ALL_CONSUMER_OFFSET, ExtFields.EMPTY),
            served.request(NODE_STATUS, ExtFields.EMPTY),
            served.request(REPLACE_MEMBER, ExtFields.EMPTY),
        };
        for (RemotingCommand request : requests) {
            client.send(request.withSerializeType(type).asOneway());
        }
        awaitRouted();
        served.store.failWith(new StoreFailure(FailureKind.BUSY, "busy"));
        client.send(served.commit(0, 6).withSerializeType(type).asOneway());
        awaitRouted();
        served.store.throwing(new IllegalStateException("broken"));
        client.send(served.commit(0, 7).withSerializeType(type).asOneway());
        awaitRouted();
        served.store.throwing(null);
        served.store.failWith(null);

        // RawClient.call fails on any response other than that to its own request.
        assertThat(client.call(served.commit(1, 1).withSerializeType(type)).code())
                .isZero();
        assertThat(call(NODE_STATUS, ExtFields.EMPTY).code()).isZero();
    }

    @Test
    void unsolicitedResponseIsIgnored() throws Exception {
        RemotingCommand request = served.commit(0, 1);
        client.send(RemotingCommand.response(request, 0, null, request.extFields()));

        assertThat(client.call(served.commit(1, 1)).extFields()).isEqualTo(ExtFields.of("revision", "1"));
        assertThat(served.store.asked()).isEqualTo(1);
    }

    /** A status request completes as it is routed, so all earlier requests have been routed too. */
    private void awaitRouted() throws Exception {
        assertThat(call(NODE_STATUS, ExtFields.EMPTY).code()).isZero();
    }
}
