package io.tidemark.advice.verdict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.advice.verdict.Verdicts.Heard;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.MemberReport.Forecast;
import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.core.protocol.verdict.VerdictListBody;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UncoveredProgressTest {
    private static final Uncovered LATE = uncovered("late-commits", "polling");
    private static final Uncovered SETTING = uncovered("rocksdb-timers");

    private static Uncovered uncovered(String kind, String... groups) {
        return new Uncovered(kind, "It repeats.", "Fix it.", List.of(), List.of(groups), groups.length, 550);
    }

    private static Heard member(String address, long token, Uncovered... its) {
        Forecast forecast =
                new Forecast(Verdict.PROTECTED, "", "", "", token == 0 ? "slave" : "master", token, 0, 9, 0, List.of());
        return new Heard(
                new MemberReport(
                        address,
                        1,
                        1,
                        false,
                        "full",
                        "0.8.0",
                        "5.5.0",
                        forecast,
                        "",
                        List.of(),
                        List.of(its),
                        Map.of(),
                        Map.of(),
                        null,
                        List.of()),
                0);
    }

    @Test
    void aBrokerWithoutExceptionsHasNone() {
        assertThat(UncoveredProgress.of(List.of(member("m:1", 7), member("s:1", 0))))
                .isEmpty();
    }

    @Test
    void eachKindAppearsOnceWithItsMembersAndTheLatestMastersGroups() {
        List<Heard> reports = List.of(
                member("a:1", 0, SETTING),
                member("deposed:1", 6, uncovered("late-commits", "gone")),
                member("m:1", 7, LATE, SETTING),
                new Heard(member("dead:1", 0, uncovered("local-proxy")).report(), Verdicts.FRESH_MILLIS));

        assertThat(UncoveredProgress.of(reports))
                .extracting(Uncovered::kind, Uncovered::members, Uncovered::groups)
                .containsExactly(
                        tuple("late-commits", List.of("m:1", "deposed:1"), List.of("polling")),
                        tuple("rocksdb-timers", List.of("m:1", "a:1"), List.of()));
    }

    @Test
    void aReportKeepsItsExceptions() {
        MemberReport report = member("m:1", 7, LATE, SETTING).report();
        byte[] body = report.encode();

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
    void aListOfVerdictsKeepsItsExceptions() {
        BrokerVerdict verdict = Verdicts.of("b", null, List.of(), true);
        VerdictListBody body = new VerdictListBody(List.of(new BrokerCheck(verdict, List.of(LATE))));

        assertThat(VerdictListBody.decode(body.encode())).isEqualTo(body);

        assertThatThrownBy(() -> VerdictListBody.decode("{}".getBytes(UTF_8)))
                .isInstanceOf(InvalidFieldException.class);
    }
}
