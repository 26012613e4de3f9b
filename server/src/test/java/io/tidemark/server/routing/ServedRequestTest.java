package io.tidemark.server.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.QueryOffsetsBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.access.Need;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.remoting.FakeOffsetStore;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ServedRequestTest {

    @Test
    void everyCodeOfTheProtocolHasItsPermission() {
        Map<String, Integer> codes = Arrays.stream(RequestCode.class.getFields())
                .collect(Collectors.toMap(Field::getName, ServedRequestTest::value));

        assertThat(Arrays.stream(ServedRequest.values())
                        .collect(Collectors.toMap(ServedRequest::name, ServedRequest::code)))
                .isEqualTo(codes);
    }

    private static int value(Field constant) {
        try {
            return constant.getInt(null);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void handlerWithoutAPermissionIsRejected() {
        assertThatThrownBy(() -> new RequestRouter(
                        Map.of(77, (request, exchange) -> {}),
                        AccessControl.open(),
                        new RequestAudit(new AuditLog(new FakeOffsetStore()))))
                .hasMessageContaining("code=77");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            nullValues = "-",
            value = {
                "QUERY_CONSUMER_OFFSET | topic=t consumerGroup=g | COMMIT for t@g",
                "QUERY_CONSUMER_OFFSET | topic=t consumerGroup=g takeOver=false | GET for t@g",
                "QUERY_CONSUMER_OFFSET | topic=t consumerGroup=g consistency=stale | GET for t@g",
                "UPDATE_CONSUMER_OFFSET | topic=t consumerGroup=g | COMMIT for t@g",
                "GET_CONSUME_STATS | consumerGroup=g | GET for *@g",
                "GET_CONSUME_STATS | consumerGroup=g topic=t | GET for t@g",
                "GET_CONSUME_STATS | consumerGroup=g topic=t topicList=u | GET for u@g",
                "DESCRIBE_GROUP | consumerGroup=g | GET for *@g",
                "QUERY_TOPICS_BY_CONSUMER | group=g | GET for *@g",
                "QUERY_TOPIC_CONSUME_BY_WHO | topic=t | GET for t@*",
                "QUERY_CORRECTION_OFFSET | topic=t compareGroup=g | GET for t@*",
                "GET_ALL_CONSUMER_OFFSET | - | GET for *@*",
                "LIST_OFFSETS | - | GET for *@*",
                "INVOKE_BROKER_TO_RESET_OFFSET | topic=t group=g | ADMIN for t@g",
                "DELETE_SUBSCRIPTIONGROUP | groupName=g | ADMIN for *@g",
                "DELETE_TOPIC_IN_BROKER | topic=t | ADMIN for t@*",
                "DELETE_OFFSETS | consumerGroup=g | ADMIN for *@g",
                "DELETE_OFFSETS | topic=t | ADMIN for t@*",
                "DELETE_OFFSETS | topic=t consumerGroup=g | ADMIN for t@g",
                "CLONE_GROUP | srcGroup=g destGroup=h | GET for *@g, ADMIN for *@h",
                "CLONE_GROUP_OFFSET | srcGroup=g destGroup=h topic=t | GET for t@g, ADMIN for t@h",
                "UPGRADE_CLUSTER | - | ADMIN for *@*",
                "TRANSFER_LEADERSHIP | - | ADMIN for *@*",
                "FORMAT_LEVELS | - | ''",
                "NODE_STATUS | - | ''"
            })
    void requiredPermissionsFollowFromTheFields(ServedRequest served, String fields, String needs) {
        ExtFields.Builder sent = ExtFields.builder();
        if (fields != null) {
            for (String field : fields.split(" ", -1)) {
                sent.add(field.substring(0, field.indexOf('=')), field.substring(field.indexOf('=') + 1));
            }
        }

        assertThat(told(served.needs(RemotingCommand.request(served.code(), 1, sent.build()))))
                .isEqualTo(needs);
    }

    @Test
    void batchNeedsPermissionForEveryTopicAndGroup() {
        byte[] commits = CommitOffsetsBody.builder()
                .add("", "t", "g", 0, 5)
                .add("", "t", "g", 1, 5)
                .add("b", "u", "h", 0, 5)
                .build()
                .encode();
        byte[] queries = QueryOffsetsBody.builder().add("", "t", "g", 0).build().encode();

        assertThat(batch(ServedRequest.COMMIT_OFFSETS, ExtFields.EMPTY, commits))
                .isEqualTo("COMMIT for t@g, COMMIT for u@h");
        assertThat(batch(ServedRequest.RESET_OFFSETS, ExtFields.EMPTY, commits))
                .isEqualTo("ADMIN for t@g, ADMIN for u@h");
        assertThat(batch(ServedRequest.QUERY_OFFSETS, ExtFields.EMPTY, queries)).isEqualTo("GET for t@g");
        assertThat(batch(ServedRequest.QUERY_OFFSETS, ExtFields.of("takeOver", "true"), queries))
                .isEqualTo("COMMIT for t@g");
    }

    private static String batch(ServedRequest served, ExtFields fields, byte[] body) {
        return told(served.needs(RemotingCommand.request(served.code(), 1, fields, body)));
    }

    private static String told(List<Need> needs) {
        return needs.stream().map(Need::toString).collect(Collectors.joining(", "));
    }

    /** Checks the table "Permissions of requests" in docs/operating/accounts.md. */
    @ParameterizedTest
    @EnumSource
    void everyRequestsPermissionIsDocumented(ServedRequest served) throws Exception {
        String permission = served.permission() == null
                ? "any account"
                : served.permission().name();

        assertThat(Files.readAllLines(Path.of("..", "docs", "operating", "accounts.md")))
                .filteredOn(line -> line.startsWith("| ") && line.contains("`" + served.name() + "`"))
                .singleElement()
                .asString()
                .startsWith("| " + permission + " |")
                .contains(served.code() + " `" + served.name() + "`");
    }
}
