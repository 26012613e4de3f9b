package io.tidemark.server.handler.group;

import static io.tidemark.server.remoting.AccountSession.offsets;
import static io.tidemark.server.remoting.BrokerSession.errorOf;
import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.QueryOffsetsBody;
import io.tidemark.core.protocol.QueryOffsetsResponseBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.remoting.AccountFixture;
import io.tidemark.server.remoting.CapturedLog;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The authors of operators' changes, and the restore that undoes them. */
class AuthoredChangesTest extends AccountFixture {

    @AutoClose
    final CapturedLog log = new CapturedLog(AuditLog.LOGGER, Level.INFO);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "11001 | byOperator=true | SET",
                "11001 | byOperator=true kind=import | IMPORT",
                "11013 | undoes=3 | RESET",
                "222 | topic=orders group=billing queueId=0 offset=1 | RESET",
                "222 | topic=orders group=billing shift=-1 | RESET",
                "11011 | consumerGroup=billing | DELETE",
                "207 | groupName=billing cleanOffset=true | DELETE",
                "215 | topic=orders | DELETE",
                "11012 | srcGroup=billing destGroup=copy | CLONE",
                "314 | srcGroup=billing destGroup=copy | CLONE",
                "11020 | bname=b previousToken=0 epoch=0 owner=o session=1 | CLAIM",
                "11026 | bname=b | CLAIM",
                "11031 | name=before | BOOKMARK"
            })
    void everyChangeHasItsAuthorAndAuditsItsReason(int code, String fields, ChangeKind kind) throws Exception {
        ops.commit("orders billing 0 5");

        succeeded(ops.call(
                code,
                fields + " operation=77 reason=回滚\n\"x\"",
                offsets("orders billing 0 1").encode()));

        String event =
                code == RequestCode.CLAIM_BROKER ? "claim: " : code == RequestCode.FORGET_BROKER ? "forget: " : "";
        assertThat(served.store.lastAuthor())
                .isEqualTo(new Author(kind, "ops", "127.0.0.1", event + "回滚\n\"x\"", 77, 0));
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .until(() -> !log.lines().isEmpty());
        assertThat(log.lines())
                .singleElement()
                .asString()
                .contains("\"operation\":\"77\"", "\"reason\":\"回滚\\n\\\"x\\\"\"");
    }

    @Test
    void anInvalidAuthorFieldIsNamedAndNothingChanges() throws Exception {
        ops.commit("orders billing 0 5");

        for (String field : List.of("reason=" + "x".repeat(257), "operation=-1", "kind=export", "undoes=x")) {
            RemotingCommand response = ops.call(RequestCode.DELETE_OFFSETS, "consumerGroup=billing " + field);

            assertThat(errorOf(response)).isEqualTo(ErrorKind.INVALID_FIELD);
            assertThat(response.remark()).startsWith(field.substring(0, field.indexOf('=') + 1));
        }
        assertThat(ops.describe("billing")).containsExactly("orders billing 0 5");
    }

    @Test
    void aRestoreHoldsOrRemovesEachPosition() throws Exception {
        ops.commit("orders billing 0 5", "orders billing 1 6", "orders billing 2 7");
        byte[] body = offsets("orders billing 0 9", "orders billing 1 -1", "orders billing 0 2")
                .encode();

        assertThat(errorOf(as("app").call(RequestCode.RESTORE_OFFSETS, "", body)))
                .isEqualTo(ErrorKind.NO_PERMISSION);
        succeeded(as("owner").call(RequestCode.RESTORE_OFFSETS, "undoes=2", body));

        assertThat(ops.describe("billing")).containsExactly("orders billing 0 2*", "orders billing 2 7");
        assertThat(served.store.lastAuthor()).isEqualTo(new Author(ChangeKind.UNDO, "owner", "127.0.0.1", "", 0, 2));
        assertThat(ops.call(
                                RequestCode.RESTORE_OFFSETS,
                                "",
                                offsets("orders billing 0 -2").encode())
                        .remark())
                .startsWith("positions[0].offset=-2");
    }

    @Test
    void aQueryReturnsMovedTimesOnlyOnRequest() throws Exception {
        succeeded(ops.call(
                RequestCode.RESET_OFFSETS, "", offsets("orders billing 0 1").encode()));
        byte[] query = QueryOffsetsBody.builder()
                .add("", "orders", "billing", 0)
                .add("", "orders", "billing", 1)
                .build()
                .encode();

        QueryOffsetsResponseBody timed = QueryOffsetsResponseBody.decode(
                succeeded(ops.call(RequestCode.QUERY_OFFSETS, "times=true takeOver=true", query))
                        .body());

        assertThat(timed.offset(0)).isEqualTo(1);
        assertThat(timed.movedSeconds(0)).as("the fake store's time").isEqualTo(1);
        assertThat(timed.movedSeconds(1)).isZero();
        assertThat(ops.describe("billing")).containsExactly("orders billing 0 1");
        assertThat(ops.call(RequestCode.QUERY_OFFSETS, "", query).body()).containsExactly(1, 2, 2, 0);
    }
}
