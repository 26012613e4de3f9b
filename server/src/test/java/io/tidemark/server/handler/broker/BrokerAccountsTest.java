package io.tidemark.server.handler.broker;

import static io.tidemark.server.remoting.BrokerSession.errorOf;
import static io.tidemark.server.remoting.BrokerSession.rejectionsOf;
import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static io.tidemark.server.remoting.BrokerSession.upgraded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RejectionsBody.Rejection;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.UpdateConsumerOffsetRequestHeader;
import io.tidemark.raft.TableChange;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.CapturedLog;
import io.tidemark.server.remoting.ClientLimit;
import io.tidemark.server.remoting.ServedStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Permissions, quotas and the audit log for the broker plug-in's requests. */
class BrokerAccountsTest {

    @TempDir
    Path directory;

    final CapturedLog log = new CapturedLog(AuditLog.LOGGER, Level.INFO);
    ServedStore served;

    @BeforeEach
    void start() throws Exception {
        Path accounts = Files.writeString(directory.resolve("accounts.conf"), """
                eu.secretKey=%1$s
                eu.brokers=broker-a, eu-*
                eu.*@payroll=DENY
                small.secretKey=%1$s
                small.brokers=broker-a
                small.positionsMax=2
                ops.secretKey=%1$s
                ops.*@*=ADMIN
                apps.secretKey=%1$s
                apps.*@*=COMMIT
                apps.*@billing=ADMIN
                """.formatted(BrokerSession.SECRET));
        served = upgraded(ServedStore.withAccess(AccessControl.by(accounts, new Troubles())));
    }

    @AfterEach
    void stop() throws IOException {
        served.close();
        log.close();
    }

    @ParameterizedTest
    @CsvSource({"eu, broker-a", "eu, eu-7", "ops, us-1"})
    void aBrokersEntryOrAdminOnEverythingAllowsAllPositionsOfABroker(String account, String broker) throws Exception {
        BrokerSession master = new BrokerSession(served, broker, account).claimed();

        assertThat(rejectionsOf(master.write("t@payroll 0=1"))).isEmpty();
        succeeded(master.advance(2, 1, "t@payroll 0=2"));
        succeeded(master.watch(0, 0));
        succeeded(master.follow(0));
        assertThat(master.listed()).containsExactly("t@payroll 0=2");
    }

    @ParameterizedTest
    @CsvSource({"eu, us-1", "eu, broker-ab", "apps, broker-a"})
    void otherBrokersAreForbidden(String account, String broker) throws Exception {
        BrokerSession session = new BrokerSession(served, broker, account);

        assertThat(List.of(
                        session.describe(),
                        session.claim(0, 0, 1),
                        session.note("failed", "text"),
                        session.write("t@billing 0=1"),
                        session.advance(0, 0),
                        session.list("", ""),
                        session.follow(0),
                        session.watch(0, 0)))
                .extracting(RemotingCommand::remark)
                .containsOnly(
                        "account=" + account + " lacks the permission ADMIN for *@* or a brokers entry for " + broker);
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                RequestCode.UPDATE_CONSUMER_OFFSET,
                RequestCode.DELETE_OFFSETS,
                RequestCode.LIST_OFFSETS,
                RequestCode.FORGET_BROKER
            })
    void aBrokersEntryAllowsNoOtherRequest(int code) throws Exception {
        ExtFields fields = new UpdateConsumerOffsetRequestHeader("g", "t", 0, 1, "eu-1").toFields();

        assertThat(errorOf(new BrokerSession(served, "eu-1", "eu").call(code, fields, new byte[0])))
                .isEqualTo(ErrorKind.NO_PERMISSION);
    }

    @Test
    void thePositionsOfAnAccountsBrokersCountAgainstItsQuota() throws Exception {
        served.store.commitAndWait(List.of(
                new Position(PositionKey.of("", "t", "g", 0), 1), new Position(PositionKey.of("", "t", "g", 1), 1)));
        BrokerSession master = new BrokerSession(served, "broker-a", "small").claimed();

        // The quota takes effect after the node's first count; until then, each attempt creates and removes a position.
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            List<Rejection> rejections = rejectionsOf(master.write("u@g 0=1"));
            succeeded(master.write("!u@g"));
            assertThat(rejections)
                    .singleElement()
                    .extracting(Rejection::reason)
                    .asString()
                    .contains("small.positionsMax=2");
        });
        assertThat(served.limited).containsOnly(ClientLimit.ACCOUNT_POSITIONS);
    }

    @Test
    void claimsAndDeletesAreAuditedAndOtherRequestsAreNot() throws Exception {
        BrokerSession master = new BrokerSession(served, "eu-1", "eu").claimed();
        succeeded(master.write("t@g 0=1", "!u@g 0=1"));
        succeeded(master.advance(2, 1, "t@g 0=2"));
        succeeded(master.list("", ""));
        succeeded(master.watch(0, 0));
        succeeded(master.follow(0));
        assertThat(errorOf(master.claim(0, 5, 9))).isEqualTo(ErrorKind.FENCED);
        succeeded(master.write("t@g 0=3", "!u@g"));

        await().until(() -> log.lines().stream().anyMatch(line -> line.contains("WRITE_BROKER_OFFSETS")));
        assertThat(log.lines())
                .satisfiesExactly(
                        claim -> assertThat(claim).contains("""
                                "account":"eu","address":"127.0.0.1","request":"CLAIM_BROKER","about":{"bname":"eu-1",\
                                "epoch":"1","owner":"10.0.0.1:10911","previousToken":"0"},"outcome":"SUCCESS","revision":2"""),
                        fenced -> assertThat(fenced).contains("CLAIM_BROKER", "\"outcome\":\"FENCED\""),
                        delete -> assertThat(delete).contains("""
                                "about":{"bname":"eu-1","token":"2","deletedRows":1,"rows":["u@g"]},"outcome":"SUCCESS\""""));
    }

    @Test
    void aBrokersEntryAllowsANoticeAndTheNoticeIsAudited() throws Exception {
        served.store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.LINEAGE));

        succeeded(new BrokerSession(served, "eu-1", "eu").note("other-log", "mount the volume"));

        await().untilAsserted(
                        () -> assertThat(log.lines()).singleElement().asString().contains("""
                "request":"NOTE_BROKER","about":{"bname":"eu-1","kind":"other-log","text":"mount the volume"}"""));
    }
}
