package io.tidemark.server.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.RequestSigner;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.remoting.CapturedLog;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.testkit.wire.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What stands in the audit log, as the line that is written. */
class RequestAuditTest {

    private static final String SECRET = "q7/Gc2Rk0aXwN1pV";
    private static final RequestSigner SIGNER = new RequestSigner(SECRET);

    @TempDir
    Path directory;

    final CapturedLog log = new CapturedLog(AuditLog.LOGGER, Level.INFO);
    ServedStore served;
    RawClient client;

    @BeforeEach
    void start() throws Exception {
        Path accounts = Files.writeString(directory.resolve("accounts.conf"), """
                ops.secretKey=%1$s
                ops.*@*=ADMIN
                billing.secretKey=%1$s
                billing.*@billing=COMMIT
                """.formatted(SECRET));
        served = new ServedStore(ServedStore.defaults(), AccessControl.by(accounts, new Troubles()));
        client = served.connect();
    }

    @AfterEach
    void stop() throws IOException {
        served.close();
        log.close();
    }

    @Test
    void resetIsAuditedWithAccountOffsetsAndRevision() throws Exception {
        call("ops", RequestCode.UPDATE_CONSUMER_OFFSET, "topic=orders consumerGroup=billing queueId=0 commitOffset=9");
        byte[] positions = CommitOffsetsBody.builder()
                .add("", "orders", "billing", 0, 3)
                .add("b", "orders", "billing", 1, 4)
                .build()
                .encode();
        Instant before = Instant.now();
        client.call(SIGNER.sign(served.request(RequestCode.RESET_OFFSETS, ExtFields.EMPTY, positions), "ops"));

        JsonNode line = lines(1).get(0);
        assertThat(Instant.parse(line.get("time").textValue())).isBetween(before, Instant.now());
        assertThat(without(line, "time")).isEqualTo(json("""
                {"node":"n1","account":"ops","address":"127.0.0.1","request":"RESET_OFFSETS",
                 "about":{"positions":2,"offsets":{"orders@billing":{"0":3},"orders@billing@b":{"1":4}}},
                 "outcome":"SUCCESS","revision":2,"changed":"2"}"""));
    }

    @Test
    void otherRequestsAreAuditedWithFieldsButNoSecrets() throws Exception {
        call("ops", RequestCode.DELETE_OFFSETS, "consumerGroup=billing SecurityToken=token");
        call("ops", RequestCode.ADD_MEMBER, "node=n4 raft=10.0.0.4:10912");

        List<JsonNode> lines = lines(2);
        assertThat(lines.get(0).get("about")).isEqualTo(json("{\"consumerGroup\":\"billing\"}"));
        assertThat(lines.get(0).get("revision").longValue()).isEqualTo(1);
        assertThat(without(lines.get(1), "time")).isEqualTo(json("""
                {"node":"n1","account":"ops","address":"127.0.0.1","request":"ADD_MEMBER",
                 "about":{"node":"n4","raft":"10.0.0.4:10912"},
                 "outcome":"SUCCESS","revision":1,"done":"false","remark":"learner added, ask again"}"""));
        assertThat(log.lines()).noneMatch(line -> line.contains(SECRET) || line.contains("token"));
    }

    @Test
    void onlyOperatorCommitsAreAudited() throws Exception {
        byte[] positions = CommitOffsetsBody.builder()
                .add("", "orders", "billing", 0, 3)
                .build()
                .encode();
        client.call(SIGNER.sign(served.request(RequestCode.COMMIT_OFFSETS, ExtFields.EMPTY, positions), "billing"));
        RemotingCommand byOperator =
                served.request(RequestCode.COMMIT_OFFSETS, ExtFields.of("byOperator", "true"), positions);
        client.call(SIGNER.sign(byOperator, "ops"));
        assertThat(lines(1).get(0).get("revision").longValue()).isEqualTo(2);

        assertThat(client.call(SIGNER.sign(byOperator, "billing")).remark())
                .isEqualTo("account=billing lacks the permission ADMIN for orders@billing");
        assertThat(lines(2).get(1).get("outcome").textValue()).isEqualTo("NO_PERMISSION");
    }

    @Test
    void repeatedRejectionIsAuditedOnceAndThenCounted() throws Exception {
        for (int i = 0; i < 3; i++) {
            RemotingCommand response = call(
                    "billing",
                    RequestCode.UPDATE_CONSUMER_OFFSET,
                    "topic=orders consumerGroup=pay queueId=0 commitOffset=" + i);
            assertThat(response.code()).isEqualTo(16);
        }
        client.call(served.request(RequestCode.NODE_STATUS, ExtFields.EMPTY));
        assertThat(lines(2)).hasSize(2);
        served.close();

        List<JsonNode> lines = lines(3);
        assertThat(lines.get(0).get("account").textValue()).isEqualTo("billing");
        assertThat(lines.get(0).get("outcome").textValue()).isEqualTo("NO_PERMISSION");
        assertThat(lines.get(0).get("remark").textValue())
                .isEqualTo("account=billing lacks the permission COMMIT for orders@pay");
        assertThat(lines.get(1).get("account").textValue()).isEqualTo("anonymous");
        assertThat(lines.get(2).get("again").longValue()).isEqualTo(2);
        assertThat(lines.get(2).get("remark")).isEqualTo(lines.get(0).get("remark"));
    }

    private RemotingCommand call(String account, int code, String fields) throws Exception {
        return client.call(SIGNER.sign(served.request(code, ServedStore.parseFields(fields)), account));
    }

    /** Waits for the expected number of lines, and returns them. */
    private List<JsonNode> lines(int expected) throws IOException {
        await().until(() -> log.lines().size() >= expected);
        List<JsonNode> lines = new ArrayList<>();
        for (String line : log.lines()) {
            lines.add(json(line));
        }
        assertThat(lines).hasSize(expected);
        return lines;
    }

    private static JsonNode json(String text) throws IOException {
        return JsonMapper.builder().build().readTree(text);
    }

    private static JsonNode without(JsonNode line, String member) {
        return ((ObjectNode) line).deepCopy().without(member);
    }
}
