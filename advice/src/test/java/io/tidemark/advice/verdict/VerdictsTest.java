package io.tidemark.advice.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.advice.verdict.Verdicts.Claim;
import io.tidemark.advice.verdict.Verdicts.Heard;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.BrokerVerdict.Member;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.MemberReport.Forecast;
import io.tidemark.core.protocol.verdict.MemberReport.Peer;
import io.tidemark.core.protocol.verdict.RejectedClient;
import io.tidemark.core.protocol.verdict.Verdict;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class VerdictsTest {
    private static final Claim CLAIM = new Claim(7, "m:1", true, false);
    private static final Heard SLAVE = slave("s:1", "s:40", "");

    /** @param risk the kind of an unprotected forecast, or "" */
    private static Heard member(String address, String role, long token, String risk, String link, Peer... peers) {
        Forecast forecast = new Forecast(
                risk.isEmpty() ? Verdict.PROTECTED : Verdict.UNPROTECTED,
                risk,
                risk,
                "",
                role,
                token,
                0,
                token == 0 ? 600 : 300,
                risk.equals("lagging") ? 500 : 4,
                token == 0 ? List.of() : List.of("a.b"));
        return new Heard(
                new MemberReport(
                        address,
                        1,
                        1,
                        false,
                        risk.equals("observing") ? "observe" : "full",
                        "1",
                        "5",
                        forecast,
                        link,
                        List.of(peers),
                        List.of(),
                        Map.of(),
                        Map.of(),
                        null,
                        List.of()),
                0);
    }

    private static Heard master(Peer... peers) {
        return member("m:1", "master", 7, "", "", peers);
    }

    private static Heard slave(String address, String link, String risk) {
        return member(address, "slave", 0, risk, link);
    }

    private static Heard aged(Heard heard, long millis) {
        return new Heard(heard.report(), millis);
    }

    private static Peer connected(String link) {
        return new Peer(link, true, 60_000);
    }

    private static Peer lost(String link) {
        return new Peer(link, false, 60_000);
    }

    private static BrokerVerdict expect(String expected, Heard... reports) {
        return expect(expected, CLAIM, reports);
    }

    private static BrokerVerdict expect(String expected, @Nullable Claim claim, Heard... reports) {
        BrokerVerdict verdict = Verdicts.of("b", claim, List.of(reports), true);
        assertThat((verdict.verdict() + " " + verdict.kind()).strip()).isEqualTo(expected);
        return verdict;
    }

    @Test
    void aHealthyPairIsProtectedWithTheSlavesFigure() {
        assertThat(expect("PROTECTED", master(connected("s:40")), SLAVE))
                .extracting(BrokerVerdict::judgedBy, BrokerVerdict::repeatsWithout, BrokerVerdict::skippedGroups)
                .containsExactly("failover", 600L, List.of("a.b"));
    }

    @Test
    void aLoneMasterIsJudgedByItsRestart() {
        BrokerVerdict verdict = expect("PROTECTED", master());
        assertThat(verdict.cause()).contains("judged by its restart");
        assertThat(verdict.repeatsWithout()).isEqualTo(300);
    }

    @Test
    void aSilentReplicaIsNamedEvenBesideAHealthyOneOnItsHost() {
        BrokerVerdict verdict = expect("UNKNOWN silent-slave", master(connected("s:39"), connected("s:40")), SLAVE);
        assertThat(verdict.cause()).contains("s:39", "jar", "tidemarkServers");
        assertThat(verdict.repeatsWith()).isEqualTo(-1);
    }

    @Test
    void aSlaveThatHasReportedSinceItConnectedIsNotBlamedOnItsJar() {
        BrokerVerdict verdict = expect("UNKNOWN silent-slave", master(connected("s:40")), aged(SLAVE, 20_000));
        assertThat(verdict.cause() + verdict.remedy())
                .contains("paused", "firewall")
                .doesNotContain("jar");
    }

    @Test
    void aRejectionExplainsOnlyTheReplicaThatItFits() {
        assertThat(remedies(new RejectedClient("s", "b", "", "Mine."))).containsExactly(true, false);
        assertThat(remedies(new RejectedClient("t", "", "", "Mine."))).containsExactly(false, true);
        assertThat(remedies(new RejectedClient("s", "other", "", "Mine."))).containsExactly(false, false);
        assertThat(remedies(new RejectedClient("nat", "", "", "Mine."))).containsExactly(false, false);
        assertThat(remedies(new RejectedClient("nat", "b", "", "Mine."))).containsExactly(true, true);
    }

    /** Returns for each of two silent slaves whether it has the rejection's remedy. */
    private static List<Boolean> remedies(RejectedClient rejection) {
        List<Heard> reports = List.of(master(connected("s:40"), connected("t:40")));
        return Verdicts.of("b", CLAIM, reports, List.of(rejection), true).members().stream()
                .skip(1)
                .map(member -> member.remedy().equals(rejection.remedy()))
                .toList();
    }

    @Test
    void aSlaveThatReturnsWithoutTheJarIsListedOnce() {
        assertThat(expect("UNKNOWN silent-slave", master(connected("s:41")), aged(SLAVE, 70_000))
                        .members())
                .extracting(Member::address)
                .containsExactly("m:1", "s:1");
    }

    @Test
    void aSlaveThatIsStillShuttingDownIsNotBlamedOnItsSettings() {
        Heard goodbye = new Heard(
                new MemberReport(
                        "s:1",
                        1,
                        2,
                        true,
                        "full",
                        "1",
                        "5",
                        SLAVE.report().forecast(),
                        "s:40",
                        List.of(),
                        List.of(),
                        Map.of(),
                        Map.of(),
                        null,
                        List.of()),
                30_000);
        expect("UNKNOWN stopped", master(connected("s:40")), goodbye);
        expect("UNKNOWN silent-slave", master(new Peer("s:40", true, 9_000)), goodbye);
    }

    @Test
    void theWorstSlaveDecides() {
        BrokerVerdict verdict = expect(
                "UNPROTECTED lagging",
                master(connected("s:40"), connected("t:40")),
                SLAVE,
                slave("t:1", "t:40", "lagging"));
        assertThat(verdict.cause()).isEqualTo("Slave t:1: lagging.");
        assertThat(verdict.repeatsWith()).isEqualTo(500);
    }

    @Test
    void aBrokerObservesOnlyIfAllItsMembersDo() {
        Claim claim = new Claim(7, "m:1", true, true);
        Heard master = member("m:1", "master", 7, "observing", "", connected("s:40"));
        Heard slave = slave("s:1", "s:40", "observing");
        assertThat(expect("UNPROTECTED observing", claim, master, slave).observing())
                .isTrue();
        assertThat(expect("UNPROTECTED observing", claim, master, SLAVE).observing())
                .isFalse();
        assertThat(expect("UNPROTECTED observing", master(connected("s:40")), slave)
                        .observing())
                .isFalse();
    }

    @Test
    void translatedAddressesPairByCount() {
        Heard master = master(connected("nat:1"), connected("nat:2"));
        expect("PROTECTED", master, SLAVE, slave("t:1", "t:40", ""));
        expect("UNKNOWN silent-slave", master, SLAVE);
    }

    @Test
    void aReportFromBeforeTheConnectionDoesNotAccountForIt() {
        expect("UNKNOWN connecting", master(new Peer("s:41", true, 1_000)), aged(SLAVE, 8_000));
    }

    @Test
    void theLastReportOfAKilledMasterInventsNoSecondSlave() {
        Heard killed = aged(master(connected("s:40")), 5_000);
        Heard disconnected = slave("s:1", "", "");

        assertThat(expect("UNPROTECTED disconnected", killed, disconnected).members())
                .extracting(BrokerVerdict.Member::address)
                .containsExactly("m:1", "s:1");
        // A connection from another host, or one that has outlasted the slave's report, is another slave's.
        assertThat(expect("UNPROTECTED disconnected", killed, slave("t:1", "", ""))
                        .members())
                .hasSize(3);
        assertThat(expect("UNPROTECTED disconnected", killed, aged(disconnected, 6_000))
                        .members())
                .hasSize(3);
    }

    @Test
    void aSlaveWithoutAConnectionIsUnprotected() {
        expect("UNPROTECTED disconnected", master(), slave("s:1", "", ""));
        expect("UNPROTECTED disconnected", master(lost("s:40"), connected("s:41")), SLAVE);
        expect("UNKNOWN connecting", master(), SLAVE);
    }

    @Test
    void eitherMemoryNamesAVanishedSlave() {
        assertThat(expect("UNKNOWN vanished", master(lost("s:40"))).cause()).contains("s:40");
        assertThat(expect("UNKNOWN vanished", master(), aged(SLAVE, 10_000)).remedy())
                .contains("brokers retire b");
        assertThat(expect("UNKNOWN vanished", master(lost("t:40"), lost("s:40")), aged(SLAVE, 10_000))
                        .members())
                .extracting(Member::address)
                .containsExactly("m:1", "s:1", "t:40");
    }

    @Test
    void withoutTheCurrentMastersReportNothingIsKnown() {
        expect("UNKNOWN no-reports");
        expect("UNKNOWN silent-master", SLAVE);
        expect("UNKNOWN no-claim", (Claim) null, SLAVE);
        expect("UNKNOWN no-master", new Claim(7, "m:1", false, false), aged(master(), 10_000), SLAVE);
        expect("UNKNOWN connecting", new Claim(8, "m:1", true, false), master());
    }

    @Test
    void aSecondMasterCounts() {
        expect("UNPROTECTED fenced", master(), member("n:1", "master", 0, "fenced", ""));
    }

    @Test
    void aReportMayGrowButNotBeTruncatedOrUnprintable() {
        byte[] body = SLAVE.report().encode();
        // The first five bytes are the optional fields.
        assertThat(MemberReport.decode(Arrays.copyOf(body, body.length + 8)))
                .usingRecursiveComparison()
                .ignoringFields("running")
                .isEqualTo(SLAVE.report());
        for (byte[] bad : List.of(
                Arrays.copyOf(body, body.length - 1),
                Arrays.copyOf(body, MemberReport.BYTES_MAX + 1),
                slave("s\n", "", "").report().encode(),
                slave("s:1", "", "No kind").report().encode())) {
            assertThatThrownBy(() -> MemberReport.decode(bad)).isInstanceOf(InvalidFieldException.class);
        }
    }
}
