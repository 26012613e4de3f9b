package io.tidemark.server.handler.broker;

import static io.tidemark.server.remoting.BrokerSession.errorOf;
import static io.tidemark.server.remoting.BrokerSession.rejectionsOf;
import static io.tidemark.server.remoting.BrokerSession.rows;
import static io.tidemark.server.remoting.BrokerSession.rowsOf;
import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static io.tidemark.server.remoting.BrokerSession.upgraded;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.BrokerRowsBody;
import io.tidemark.core.protocol.ClaimBrokerRequestHeader;
import io.tidemark.core.protocol.ClaimResponseHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.RejectionsBody;
import io.tidemark.core.protocol.RejectionsBody.Rejection;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.WriteBrokerRequestHeader;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.FreeCapacity;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.TableChange;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.ClientLimit;
import io.tidemark.server.remoting.ListenException;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.server.settings.LimitSettings;
import io.tidemark.table.TableSummary;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Claims, writes and listings of the broker plug-in. */
class BrokerRequestsTest {

    @AutoClose
    ServedStore served;

    BrokerSession master;

    @BeforeEach
    void start() throws Exception {
        served = upgraded(ServedStore.withDefaults());
        master = new BrokerSession(served, "broker-b").claimed();
    }

    @Test
    void aBrokerWithoutAClaimHasOnlyTheTokenZero() throws Exception {
        assertThat(new BrokerSession(served, "other").describe().extFields()).hasToString("{revision=2, token=0}");
    }

    @Test
    void aClaimReportsItsClaimantAndItsLastWrite() throws Exception {
        ExtFields claim = new ClaimBrokerRequestHeader("broker-b", 2, 7, "10.0.0.2:10911", 99, true).toFields();
        assertThat(master.call(RequestCode.CLAIM_BROKER, claim, new byte[0]).extFields())
                .hasToString("{revision=3}");
        ExtFields write = new WriteBrokerRequestHeader("broker-b", 3, 11, 0, 5_000, 1_234, 6).toFields();
        assertThat(master.call(RequestCode.WRITE_BROKER_OFFSETS, write, rows()).extFields())
                .hasToString("{revision=4}");

        ClaimResponseHeader read = master.currentClaim();

        assertThat(read)
                .isEqualTo(new ClaimResponseHeader(
                        4, 3, 7, "10.0.0.2:10911", 99, true, 11, read.idleMillis(), 1_234, 7, 5_000, 6, "", false));
    }

    @Test
    void followerMarksItsResponsesToWritesAndClaimReads() throws Exception {
        served.store.statusIs(new StoreStatus(
                "n2", "cluster", StoreStatus.Role.FOLLOWER, "n1", "", 1, TableSummary.EMPTY, List.of(), List.of()));

        assertThat(master.write("t@g 0=5").extFields()).hasToString("{revision=3, follower=true}");
        assertThat(master.describe().extFields().flag("follower")).isTrue();
    }

    @Test
    void anOverloadedNodeRejectsAWriteWithoutDecodingIt() throws Exception {
        String[] repeatedRow = {"t@g 0=5", "t@g 0=6"};
        assertThat(errorOf(master.write(repeatedRow))).isNotEqualTo(ErrorKind.BUSY);

        served.store.failWith(new StoreFailure(FailureKind.BUSY, "full"));

        assertThat(errorOf(master.write(repeatedRow))).isEqualTo(ErrorKind.BUSY);
    }

    @Test
    void aSlowNodePostponesOnlyTheRoutineWritesOfALargeSite() throws Exception {
        served.store.slowDown(Duration.ofSeconds(1), Duration.ofMinutes(1));
        assertThat(write(1, true)).hasToString("{revision=3, pauseMillis=60000}");
        assertThat(write(2, true)).asString().startsWith("{errorKind=BUSY, pauseMillis=");
        assertThat(write(3, false)).hasToString("{revision=4, pauseMillis=60000}");
        assertThat(master.follow(0).extFields().get("pauseMillis")).asInt().isBetween(1, 1_000);

        served.store.slowDown(Duration.ofSeconds(1), Duration.ofMillis(25));
        assertThat(write(4, true)).hasToString("{revision=5}");
        assertThat(master.follow(0).extFields().get("pauseMillis")).isNull();
    }

    private ExtFields write(long sequence, boolean mayWait) throws Exception {
        ExtFields fields = new WriteBrokerRequestHeader("broker-b", 2, sequence, 0, 0, 1, 0).toFields();
        return master.call(RequestCode.WRITE_BROKER_OFFSETS, fields.with("mayWait", Boolean.toString(mayWait)), rows())
                .extFields();
    }

    @Test
    void aWriteIsConfirmedOnlyIfNoRowCanHaveBeenDropped() throws Exception {
        assertThat(confirmedWrite(1, 0)).hasToString("{revision=3, confirmed=true}");

        succeeded(master.advance(2, 1, "t@g 0=9"));
        assertThat(confirmedWrite(2, 3)).as("crosses a change").hasToString("{revision=5}");
        assertThat(master.listed()).containsExactly("t@g 0=9");

        assertThat(confirmedWrite(3, 5)).hasToString("{revision=6, confirmed=true}");
        assertThat(confirmedWrite(4, 99)).as("is from before a restore").hasToString("{revision=7}");
    }

    private ExtFields confirmedWrite(long sequence, long seen) throws Exception {
        ExtFields fields = new WriteBrokerRequestHeader("broker-b", 2, sequence, seen, 0, 1, 0).toFields();
        return master.call(RequestCode.WRITE_BROKER_OFFSETS, fields.with("confirm", "true"), rows("t@g 0=5"))
                .extFields();
    }

    @Test
    void aDeposedMasterIsFenced() throws Exception {
        succeeded(master.write("t@g 0=5"));
        BrokerSession successor = new BrokerSession(served, "broker-b").claimed();

        RemotingCommand response = master.write("t@g 0=9");

        assertThat(response.code()).isEqualTo(4004);
        assertThat(errorOf(response)).isEqualTo(ErrorKind.FENCED);
        assertThat(errorOf(master.claim(2, 9, 77))).isEqualTo(ErrorKind.FENCED);
        assertThat(successor.listed()).containsExactly("t@g 0=5");
    }

    @Test
    void aSlaveAdvancesPositionsUntilTheMasterWritesAgain() throws Exception {
        succeeded(master.write("t@g 0=5 1=5"));
        BrokerSession slave = new BrokerSession(served, "broker-b");

        assertThat(rejectionsOf(slave.advance(2, 1, "t@g 0=4 1=6 70000=1")))
                .containsExactly(new Rejection(0, 70_000, "queueId is above 65535"));
        succeeded(master.write());

        assertThat(errorOf(slave.advance(2, 1, "t@g 0=9"))).isEqualTo(ErrorKind.FENCED);
        assertThat(slave.listed()).containsExactly("t@g 0=5 1=6");
    }

    @Test
    void theNodesBrokerNameMeansTheDefaultBroker() throws Exception {
        BrokerSession ofDefault = new BrokerSession(served, ServedStore.BROKER).claimed();
        succeeded(ofDefault.write("topic@group 0=5"));
        succeeded(master.write("topic@group 0=8"));

        assertThat(master.client.call(served.query(0)).extFields().get("offset"))
                .isEqualTo("5");
        assertThat(ofDefault.listed()).containsExactly("topic@group 0=5");
        assertThat(master.listed()).containsExactly("topic@group 0=8");
    }

    @Test
    void aReplacingRowDropsTheOtherPositions() throws Exception {
        succeeded(master.write("a@g 0=1 1=1", "b@g 0=1 1=1", "c@g 0=1"));
        succeeded(master.write("a@g 1=2", "!b@g 1=2", "!c@g"));

        assertThat(master.listed()).containsExactlyInAnyOrder("a@g 0=1 1=2", "b@g 1=2");
    }

    @Test
    void invalidPositionsAreListedAndTheRestIsWritten() throws Exception {
        RemotingCommand response = master.write("no-group 0=1", "t@g 0=1 1=-1 65536=1", "t@g@broker-a 0=1", "u@g 0=2");

        assertThat(rejectionsOf(response))
                .containsExactly(
                        new Rejection(0, RejectionsBody.WHOLE_ROW, "row has no '@', expected topic@group"),
                        new Rejection(1, 1, "offset is negative"),
                        new Rejection(1, 65_536, "queueId is above 65535"),
                        new Rejection(
                                2,
                                RejectionsBody.WHOLE_ROW,
                                "group has character U+0040 at 1, expected only [%|a-zA-Z0-9_-]"));
        assertThat(master.listed()).containsExactlyInAnyOrder("t@g 0=1", "u@g 0=2");
    }

    @Test
    void aNearlyFullTableTakesTheExistingPositionsAndAsManyNewOnesAsFit() throws Exception {
        succeeded(master.write("u@g 1=1"));
        served.store.freeCapacityIs(new FreeCapacity(1, "full"));

        RemotingCommand response = master.write("t@g 0=2 1=2", "invalid 0=2", "u@g 0=2 1=2");

        assertThat(rejectionsOf(response))
                .hasSize(3)
                .contains(new Rejection(0, 1, "full"), new Rejection(2, 0, "full"));
        assertThat(master.listed()).containsExactlyInAnyOrder("t@g 0=2", "u@g 1=2");
    }

    @Test
    void aRepeatedRowOrAnOversizedBodyFailsTheWrite() throws Exception {
        assertThat(master.write("t@g 0=1", "t@g 1=1").remark())
                .isEqualTo("body: row 1 repeats t@g, expected each row once");
        assertThat(errorOf(master.write(new byte[(1 << 20) + 1]))).isEqualTo(ErrorKind.TOO_LARGE);
        assertThat(master.listed()).isEmpty();
    }

    @Test
    void aListingHasLargePagesOfOneBroker() throws Exception {
        succeeded(new BrokerSession(served, "b").claimed().write("foreign@g 0=1"));
        for (int write = 0; write < 2; write++) {
            BrokerRowsBody.Builder body = BrokerRowsBody.builder();
            for (int row = 0; row < 500; row++) {
                body.row("t" + write + "@g" + row, false);
                for (int queueId = 0; queueId < 100; queueId++) {
                    body.position(queueId, queueId);
                }
            }
            assertThat(rejectionsOf(master.write(body.build().encode()))).isEmpty();
        }

        RemotingCommand first = master.list("", "");
        BrokerRowsBody firstRows = BrokerRowsBody.decodeResponse(first.body());
        RemotingCommand second = master.list(firstRows.key(firstRows.rowCount() - 1), "");

        assertThat(PageResponseHeader.from(first.extFields()).more()).isTrue();
        assertThat(PageResponseHeader.from(second.extFields()).more()).isFalse();
        assertThat(firstRows.positionCount()).isEqualTo(65_500);
        assertThat(rowsOf(second)).hasSize(345).doesNotContainAnyElementsOf(rowsOf(first));
    }

    @Test
    void aSingleRowCanBeListed() throws Exception {
        succeeded(master.write("t@g 0=1", "u@g 0=2"));
        served.store.changeAndWait(
                TableChange.reset(List.of(new Position(PositionKey.of("broker-b", "u", "g", 1), 3))));

        assertThat(rowsOf(master.list("", "u@g"))).containsExactly("u@g 0=2 1=3*");
        assertThat(rowsOf(master.list("", "v@g"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "11019; token=1; bname is missing",
                "11019; bname=; bname=, expected a broker's name",
                "11019; bname=a@b; bname: broker has character U+0040",
                "11020; bname=b previousToken=0 epoch=0 owner=o session=0; session=0, expected 1 or more",
                "11020; bname=b previousToken=0 epoch=-1 owner=o session=1; epoch=-1, expected 0 or more",
                "11020; bname=b previousToken=0 epoch=0 owner=é session=1; owner=é, expected 1 to 255 printable ASCII",
                "11021; bname=b token=1 sequence=1 seen=0; logPosition is missing",
                "11021; bname=b token=1 sequence=1 seen=0 logPosition=0 mark=-1; mark=-1, expected 0 or more",
                "11022; bname=b token=x sequence=1; token=x, expected a whole number",
                "11023; bname=b after=t; after: row has no '@'",
                "11023; bname=b row=t@g@broker-b; row: group has character U+0040",
                "11023; bname=b row=t@g after=t@g; after=t@g, expected either after or row",
                "11024; bname=b since=0 waitMillis=30001; waitMillis=30001, expected 0 to 30000"
            })
    void anInvalidFieldIsNamed(int code, String fields, String remark) throws Exception {
        ExtFields.Builder sent = ExtFields.builder();
        for (String field : fields.split(" ", -1)) {
            sent.add(field.substring(0, field.indexOf('=')), field.substring(field.indexOf('=') + 1));
        }

        RemotingCommand response = master.call(code, sent.build(), rows());

        assertThat(errorOf(response)).isEqualTo(ErrorKind.INVALID_FIELD);
        assertThat(response.remark()).startsWith(remark);
    }

    @Test
    void writesKeepOutOfTheReserveAndIgnoreTheHourlyLimit() throws Exception {
        try (ServedStore limited = limited(new LimitSettings(0, 0, 0, 0, 1, 5, 2))) {
            BrokerSession broker = new BrokerSession(limited, "b").claimed();

            assertThat(rejectionsOf(broker.write("t@g 0=1 1=1 2=1 3=1")))
                    .singleElement()
                    .satisfies(rejection -> {
                        assertThat(rejection.queueId()).isEqualTo(3);
                        assertThat(rejection.reason()).contains("positionsReserved=2 of positionsMax=5");
                    });
            assertThat(rejectionsOf(broker.write("t@g 0=2"))).isEmpty();
            assertThat(broker.listed()).containsExactly("t@g 0=2 1=1 2=1");
            assertThat(limited.limited).containsExactly(ClientLimit.NEW_POSITIONS);
        }
    }

    @Test
    void theCommitRateLimitsWritesThatHavePositions() throws Exception {
        try (ServedStore limited = limited(new LimitSettings(0, 0, 1, 0, 0, Long.MAX_VALUE, 0))) {
            BrokerSession broker = new BrokerSession(limited, "b").claimed();
            BrokerRowsBody.Builder large = BrokerRowsBody.builder().row("t@g", false);
            for (int queueId = 0; queueId < 10_000; queueId++) {
                large.position(queueId, 1);
            }
            succeeded(broker.write(large.build().encode()));

            assertThat(errorOf(broker.write("t@g 0=2"))).isEqualTo(ErrorKind.BUSY);
            succeeded(broker.write());
        }
    }

    private static ServedStore limited(LimitSettings limits) throws ListenException {
        return upgraded(new ServedStore(ServedStore.settings(100, limits, Duration.ofMinutes(2))));
    }
}
