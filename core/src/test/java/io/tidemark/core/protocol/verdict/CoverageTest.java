package io.tidemark.core.protocol.verdict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.verdict.MemberReport.Forecast;
import io.tidemark.core.protocol.verdict.Verdicts.Heard;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CoverageTest {
    private static final Uncovered LATE = uncovered("late-commits", "polling");
    private static final Uncovered SETTING = uncovered("rocksdb-timers");

    /** The body as release 0.4.0 knows it. */
    record ReleasedBody(List<BrokerVerdict> brokers) {}

    private static Uncovered uncovered(String kind, String... groups) {
        return new Uncovered(kind, "It repeats.", "Fix it.", List.of(), List.of(groups), groups.length, 550);
    }

    private static Heard member(
            String address, long token, String jar, String rocketMq, @Nullable List<Uncovered> its) {
        Forecast forecast =
                new Forecast(Verdict.PROTECTED, "", "", "", token == 0 ? "slave" : "master", token, 0, 9, 0, List.of());
        return new Heard(
                new MemberReport(
                        address, 1, 1, false, "full", jar, rocketMq, forecast, "", List.of(), its, Map.of(), Map.of(),
                        null, List.of()),
                0);
    }

    private static Heard member(String address, long token, Uncovered... its) {
        return member(address, token, "0.5.0", "5.5.0", List.of(its));
    }

    @Test
    void aBrokerWithoutExceptionsHasNone() {
        assertThat(Coverage.of(List.of(member("m:1", 7), member("s:1", 0)))).isEmpty();
    }

    @Test
    void eachKindAppearsOnceWithItsMembersAndTheLatestMastersGroups() {
        List<Heard> reports = List.of(
                member("a:1", 0, SETTING),
                member("deposed:1", 6, uncovered("late-commits", "gone")),
                member("m:1", 7, LATE, SETTING),
                new Heard(member("dead:1", 0, uncovered("local-proxy")).report(), Verdicts.FRESH_MILLIS));

        assertThat(Coverage.of(reports))
                .extracting(Uncovered::kind, Uncovered::members, Uncovered::groups)
                .containsExactly(
                        tuple("late-commits", List.of("m:1", "deposed:1"), List.of("polling")),
                        tuple("rocksdb-timers", List.of("m:1", "a:1"), List.of()));
    }

    @Test
    void anOldJarIsNamedWithWhatItsRocketMqHas() {
        Uncovered old = Coverage.of(List.of(member("m:1", 7), member("s:1", 0, "0.4.0", "5.5.0", null)))
                .get(0);
        assertThat(old.members()).containsExactly("s:1");
        assertThat(old.description()).contains("POP", "transactions", "timer", "skip");
        assertThat(Coverage.of(List.of(member("m:1", 7, "0.4.0", "4.9.7", null)))
                        .get(0)
                        .description())
                .contains("transactions", "skip")
                .doesNotContain("POP", "timer");
    }

    @Test
    void aNewJarIsNotBlamedForAReportThatAnOldNodeHasCut() {
        assertThat(Coverage.of(List.of(member("m:1", 7, "0.5.0", "5.5.0", null))))
                .extracting(Uncovered::kind)
                .containsExactly("old-node");
    }

    @Test
    void exceptionsFollowTheReleasedFieldsOfAReport() {
        MemberReport report = member("m:1", 7, LATE, SETTING).report();
        byte[] body = report.encode();
        byte[] released = member("m:1", 7, "0.5.0", "5.5.0", null).report().encode();

        assertThat(body).startsWith(released);
        assertThat(MemberReport.decode(released).uncovered()).isNull();
        assertThat(MemberReport.decode(Arrays.copyOf(body, body.length + 5)))
                .usingRecursiveComparison()
                .ignoringFields("running")
                .isEqualTo(report);
        assertThat(report.withoutPeersLostFor(0)).isEqualTo(report);
        for (byte[] bad : List.of(
                Arrays.copyOf(body, body.length - 1),
                member("m:1", 7, uncovered("No kind")).report().encode(),
                member("m:1", 7, uncovered("k", "g\u001b")).report().encode())) {
            assertThatThrownBy(() -> MemberReport.decode(bad)).isInstanceOf(InvalidFieldException.class);
        }
    }

    @Test
    void oldAndNewBodiesAreReadByBothReleases() {
        BrokerVerdict verdict = Verdicts.of("b", null, List.of(), true);
        VerdictListBody body = new VerdictListBody(List.of(new BrokerCheck(verdict, List.of(LATE))));
        ReleasedBody released = new ReleasedBody(List.of(verdict));

        assertThat(VerdictListBody.decode(body.encode())).isEqualTo(body);
        assertThat(JsonBody.decode(body.encode(), ReleasedBody.class, "")).isEqualTo(released);
        assertThat(VerdictListBody.decode(JsonBody.encode(released)).brokers())
                .containsExactly(new BrokerCheck(verdict, List.of(Coverage.OLD_NODE)));
        assertThatThrownBy(() -> VerdictListBody.decode("{}".getBytes(UTF_8)))
                .isInstanceOf(InvalidFieldException.class);
    }
}
