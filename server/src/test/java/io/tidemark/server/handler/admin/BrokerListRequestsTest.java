package io.tidemark.server.handler.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.tidemark.client.BrokerList;
import io.tidemark.client.BrokerStatus;
import io.tidemark.client.Credentials;
import io.tidemark.client.InvalidRequestException;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.raft.TableChange;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.CapturedLog;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.server.verdict.MemberReports;
import io.tidemark.table.Claimant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** LIST_BROKERS and FORGET_BROKER, through the Java client. */
class BrokerListRequestsTest {

    private static final String SECRET = "q7/Gc2Rk0aXwN1pV";

    ServedStore served;
    TidemarkClient ops;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        Path accounts = Files.writeString(directory.resolve("accounts.conf"), """
                ops.secretKey=%1$s
                ops.*@*=ADMIN
                billing.secretKey=%1$s
                billing.*@billing=ADMIN
                """.formatted(SECRET));
        served = ServedStore.withAccess(AccessControl.by(accounts, new Troubles()));
        // The client sends its requests to the leader's advertised address.
        served.store.leaderIsAt("127.0.0.1:" + served.listener.address().getPort());
        ops = client("ops");
    }

    @AfterEach
    void stop() throws IOException {
        ops.close();
        served.close();
    }

    private TidemarkClient client(String account) {
        return TidemarkClient.builder()
                .servers("127.0.0.1:" + served.listener.address().getPort())
                .credentials(new Credentials(account, SECRET))
                .build();
    }

    private void claimTwoBrokers() {
        served.store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.CLAIMS));
        served.store.changeAndWait(TableChange.claim("", 0, new Claimant(3, "10.0.0.7:10911", 1, false)));
        served.store.changeAndWait(TableChange.claim("broker-b", 0, new Claimant(0, "10.0.0.8:10911", 2, true)));
    }

    @Test
    void everyAccountMayCheckButNotReportOrRetire() throws Exception {
        claimTwoBrokers();
        ExtFields name = ExtFields.of(FieldName.BROKER_NAME, "broker-a");
        byte[] report = new MemberReports()
                .master(2, new MemberReport.Peer("s:40", false, 60_000))
                .encode();
        BrokerSession master = new BrokerSession(served, "broker-a", "ops");
        assertThat(master.call(RequestCode.REPORT_MEMBER, name, report)
                        .extFields()
                        .get(FieldName.RETIRED_MILLIS))
                .isEqualTo("-1");
        assertThat(BrokerSession.errorOf(master.call(RequestCode.REPORT_MEMBER, name, new byte[1])))
                .isEqualTo(ErrorKind.INVALID_FIELD);
        assertThat(BrokerSession.errorOf(
                        new BrokerSession(served, "broker-a", "billing").call(RequestCode.REPORT_MEMBER, name, report)))
                .isEqualTo(ErrorKind.NO_PERMISSION);

        try (TidemarkClient billing = client("billing")) {
            assertThatThrownBy(() -> billing.retireBrokerMembers("broker-a")).isInstanceOf(NoPermissionException.class);
            assertThat(billing.checkBrokers().get(0))
                    .extracting(BrokerVerdict::kind, BrokerVerdict::skippedGroups)
                    .containsExactly("vanished", List.of());
            assertThat(billing.checkBrokerCoverage().get(0).uncovered().get(0).groups())
                    .isEmpty();
        }
        ops.retireBrokerMembers("broker-a");
        assertThat(ops.checkBrokers().get(0))
                .extracting(BrokerVerdict::judgedBy, BrokerVerdict::skippedGroups)
                .containsExactly("restart", List.of("a.b"));
        assertThat(ops.checkBrokerCoverage().get(0).uncovered().get(0).groups()).containsExactly("caches");
    }

    @Test
    void aMasterThatHasStoppedCleanlyIsDetachedAtOnce() throws Exception {
        served.store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.CLAIMS));
        served.store.changeAndWait(TableChange.claim("", 0, new Claimant(3, "m:1", 1, false)));
        long token = ops.listBrokers().brokers().get(0).token();
        MemberReports reports = new MemberReports();

        assertThat(isAttachedAfter(reports.slave("s:1", 2, true))).isTrue();
        assertThat(isAttachedAfter(reports.stoppingMaster(token - 1))).isTrue();
        assertThat(isAttachedAfter(reports.stoppingMaster(token))).isFalse();
        assertThat(isAttachedAfter(reports.master(token))).isTrue();
    }

    private boolean isAttachedAfter(MemberReport report) throws Exception {
        BrokerSession.succeeded(new BrokerSession(served, "broker-a", "ops")
                .call(RequestCode.REPORT_MEMBER, ExtFields.of(FieldName.BROKER_NAME, "broker-a"), report.encode()));
        return ops.listBrokers().brokers().get(0).attached();
    }

    @Test
    void everyAccountMayListButOnlyAnAdministratorOfEverythingMayForget() throws Exception {
        claimTwoBrokers();
        ops.reset(List.of(new Position(PositionKey.of("broker-b", "orders", "billing", 0), 5)));

        try (TidemarkClient billing = client("billing")) {
            assertThatThrownBy(() -> billing.forgetBroker("broker-b")).isInstanceOf(NoPermissionException.class);
            BrokerList list = billing.listBrokers();

            assertThat(list.supported()).isTrue();
            assertThat(list.brokers())
                    .extracting(
                            BrokerStatus::name,
                            BrokerStatus::defaultBroker,
                            BrokerStatus::owner,
                            BrokerStatus::epoch,
                            BrokerStatus::acting,
                            BrokerStatus::token,
                            BrokerStatus::unseenChanges)
                    .containsExactly(
                            tuple("broker-a", true, "10.0.0.7:10911", 3L, false, 2L, 0L),
                            tuple("broker-b", false, "10.0.0.8:10911", 0L, true, 3L, 1L));
        }
    }

    @Test
    void forgetRemovesOneClaimKeepsItsPositionsAndIsAudited() throws Exception {
        claimTwoBrokers();
        PositionKey key = PositionKey.of("", "orders", "billing", 0);
        ops.commit(new Position(key, 5));

        try (CapturedLog log = new CapturedLog(AuditLog.LOGGER, Level.INFO)) {
            assertThat(ops.forgetBroker("broker-a").changed()).isOne();
            await().until(() -> !log.lines().isEmpty());
            assertThat(log.lines().get(0))
                    .contains("\"account\":\"ops\"", "\"request\":\"FORGET_BROKER\"", "\"bname\":\"broker-a\"");
        }

        assertThat(ops.listBrokers().brokers()).extracting(BrokerStatus::name).containsExactly("broker-b");
        assertThat(ops.fetch(key).offset()).hasValue(5L);
        assertThat(ops.forgetBroker("broker-a").changed()).isZero();
    }

    @Test
    void aBlankOrInvalidNameForgetsNothing() throws Exception {
        claimTwoBrokers();

        for (String name : List.of("", " ", "a@b")) {
            assertThatThrownBy(() -> ops.forgetBroker(name))
                    .isInstanceOf(InvalidRequestException.class)
                    .hasMessageContaining("bname");
        }

        assertThat(ops.listBrokers().brokers()).hasSize(2);
    }
}
