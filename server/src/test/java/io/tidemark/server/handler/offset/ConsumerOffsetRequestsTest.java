package io.tidemark.server.handler.offset;

import static io.tidemark.core.protocol.RequestCode.GET_ALL_CONSUMER_OFFSET;
import static io.tidemark.core.protocol.RequestCode.QUERY_CONSUMER_OFFSET;
import static io.tidemark.core.protocol.RequestCode.UPDATE_CONSUMER_OFFSET;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.SerializeType;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.server.remoting.RequestFixture;
import io.tidemark.server.remoting.ServedStore;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** RocketMQ's own requests for offsets: to commit one, to read one, and to read all of a broker. */
class ConsumerOffsetRequestsTest extends RequestFixture {

    @ParameterizedTest
    @EnumSource(SerializeType.class)
    void aCommitIsReadBackAndBothResponsesCarryTheirRevision(SerializeType type) throws Exception {
        RemotingCommand committed =
                client.call(served.commit(3, 123_456_789_012L).withSerializeType(type));
        RemotingCommand read = client.call(served.query(3).withSerializeType(type));

        assertThat(committed.code()).isZero();
        assertThat(committed.isResponse()).isTrue();
        assertThat(committed.serializeType()).isEqualTo(type);
        assertThat(committed.extFields()).isEqualTo(ExtFields.of("revision", "1"));
        assertThat(read.code()).isZero();
        assertThat(read.serializeType()).isEqualTo(type);
        assertThat(read.extFields().get("offset")).isEqualTo("123456789012");
        assertThat(read.extFields().get("revision")).isEqualTo("1");
        assertThat(read.extFields().get("stale")).isNull();
        assertThat(served.store.reads()).containsExactly(ReadConsistency.LINEARIZABLE);
    }

    @Test
    void anUnknownPositionIsNotFoundOnlyByALinearizableRead() throws Exception {
        RemotingCommand linearizable = client.call(served.query(0));
        RemotingCommand stale = client.call(served.query("", 0, Consistency.STALE));

        assertThat(linearizable.code()).isEqualTo(22);
        assertThat(linearizable.remark()).isEqualTo("Not found, V3_0_6_SNAPSHOT maybe this group consumer boot first");
        assertThat(linearizable.extFields().get("errorKind")).isEqualTo("NOT_FOUND");
        assertThat(stale.code()).isEqualTo(4002);
        assertThat(stale.remark()).contains("stale");
        assertThat(stale.extFields().get("errorKind")).isEqualTo("STALE_NOT_FOUND");
        assertThat(stale.extFields().get("stale")).isEqualTo("true");
        assertThat(served.store.reads()).containsExactly(ReadConsistency.LINEARIZABLE, ReadConsistency.STALE);
    }

    @Test
    void zeroIsNeverMadeUpForAnUnknownPosition() throws Exception {
        ExtFields fields = ExtFields.builder()
                .add("consumerGroup", "group")
                .add("topic", "topic")
                .add("queueId", 0)
                .add("setZeroIfNotFound", "true")
                .build();

        assertThat(call(QUERY_CONSUMER_OFFSET, fields).code()).isEqualTo(22);
    }

    @Test
    void staleReadIsLabelled() throws Exception {
        client.call(served.commit(3, 7));

        RemotingCommand read = client.call(served.query("", 3, Consistency.STALE));

        assertThat(read.extFields().get("offset")).isEqualTo("7");
        assertThat(read.extFields().get("stale")).isEqualTo("true");
    }

    @Test
    void missingBlankAndConfiguredBrokerMeanTheDefaultTable() throws Exception {
        client.call(served.commit("", 0, 1));
        assertThat(offset(served.query(ServedStore.BROKER, 0, Consistency.LINEARIZABLE)))
                .isEqualTo("1");
        client.call(served.commit(ServedStore.BROKER, 0, 2));
        assertThat(offset(served.query(" ", 0, Consistency.LINEARIZABLE))).isEqualTo("2");
        client.call(served.commit("broker-b", 0, 3));
        assertThat(offset(served.query(0))).isEqualTo("2");
        assertThat(offset(served.query("broker-b", 0, Consistency.LINEARIZABLE)))
                .isEqualTo("3");
    }

    @Test
    void returnsTheDefaultBrokersWholeTable() throws Exception {
        client.call(served.commit(3, 7));
        client.call(served.commit("broker-b", 0, 9));

        RemotingCommand all = call(GET_ALL_CONSUMER_OFFSET, ExtFields.EMPTY);

        assertThat(all.code()).isZero();
        assertThat(all.extFields()).isEqualTo(ExtFields.of("revision", "2"));
        assertThat(new String(all.body(), UTF_8).replaceAll("\\s", ""))
                .contains("\"offsetTable\":{\"topic@group\":{\"3\":7}}")
                .contains("\"dataVersion\"")
                .doesNotContain("broker-b");
        assertThat(served.store.reads()).containsExactly(ReadConsistency.LINEARIZABLE);
    }

    @Test
    void theWholeTableIsReadStaleOnRequestAndLabelledSo() throws Exception {
        RemotingCommand nothing = call(GET_ALL_CONSUMER_OFFSET, Consistency.STALE.toFields());
        client.call(served.commit(3, 7));
        RemotingCommand all = call(GET_ALL_CONSUMER_OFFSET, Consistency.STALE.toFields());
        RemotingCommand neither = call(GET_ALL_CONSUMER_OFFSET, ExtFields.of("consistency", "quick"));

        assertThat(nothing.code()).isEqualTo(1);
        assertThat(nothing.extFields().get("stale")).isEqualTo("true");
        assertThat(all.code()).isZero();
        assertThat(all.extFields().get("revision")).isEqualTo("1");
        assertThat(all.extFields().get("stale")).isEqualTo("true");
        assertThat(neither.code()).isEqualTo(29);
        assertThat(neither.remark()).contains("consistency");
        assertThat(served.store.reads()).containsExactly(ReadConsistency.STALE, ReadConsistency.STALE);
    }

    @Test
    void emptyTableIsRejectedWithRocketMqsRemark() throws Exception {
        client.call(served.commit("broker-b", 0, 9));

        RemotingCommand all = call(GET_ALL_CONSUMER_OFFSET, ExtFields.EMPTY);

        assertThat(all.code()).isEqualTo(1);
        assertThat(all.remark()).isEqualTo("No consumer offset in this broker");
    }

    @ParameterizedTest
    @CsvSource({
        "consumerGroup, consumerGroup, ",
        "topic, topic, ",
        "queueId, queueId, ",
        "commitOffset, commitOffset, ",
        "consumerGroup, consumerGroup, a@b",
        "topic, topic, a b",
        "topic, topic, ''",
        "queueId, queueId, 65536",
        "queueId, queueId, -1",
        "queueId, queueId, abc",
        "queueId, queueId, 4294967296",
        "commitOffset, commitOffset, -1",
        "commitOffset, commitOffset, 9223372036854775808",
        "bname, bname, a@b",
    })
    void aBadFieldIsNamedAndTheConnectionStaysUsable(String field, String named, String value) throws Exception {
        RemotingCommand response = call(UPDATE_CONSUMER_OFFSET, fieldsWith(field, value));

        assertThat(response.code()).isEqualTo(29);
        assertThat(response.remark()).contains(named);
        assertThat(response.extFields().get("errorKind")).isEqualTo("INVALID_FIELD");
        assertThat(served.store.asked()).isZero();
        assertThat(client.call(served.commit(0, 1)).code()).isZero();
    }

    @Test
    void aNameOf64KibibytesIsRejectedByName() throws Exception {
        for (String field : new String[] {"topic", "consumerGroup", "bname"}) {
            for (SerializeType type : SerializeType.values()) {
                RemotingCommand response =
                        client.call(served.request(UPDATE_CONSUMER_OFFSET, fieldsWith(field, "a".repeat(65_536)))
                                .withSerializeType(type));

                assertThat(response.code()).isEqualTo(29);
                assertThat(response.remark()).contains(field).hasSizeLessThan(1_000);
            }
        }
        assertThat(served.store.asked()).isZero();
    }

    private String offset(RemotingCommand query) throws Exception {
        return client.call(query).extFields().require("offset");
    }

    private static ExtFields fieldsWith(String field, String value) {
        ExtFields.Builder fields = ExtFields.builder();
        Map<String, String> good = Map.of(
                "consumerGroup", "group", "topic", "topic", "queueId", "0", "commitOffset", "1", "bname", "broker-b");
        good.forEach((name, goodValue) -> {
            if (!name.equals(field)) {
                fields.add(name, goodValue);
            }
        });
        if (value != null) {
            fields.add(field, value);
        }
        return fields.build();
    }
}
