package io.tidemark.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Stake;
import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.core.protocol.verdict.Verdict;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteReportTest {
    private static BrokerFacts observer(Verdict verdict, long hours, long mean) {
        boolean ready = verdict == Verdict.UNPROTECTED;
        return new BrokerFacts(
                new BrokerCheck(
                        new BrokerVerdict(
                                "a",
                                verdict,
                                ready ? "observing" : "silent-slave",
                                "Cause.",
                                "Fix.",
                                "failover",
                                true,
                                0,
                                0,
                                List.of(),
                                List.of()),
                        List.of(new Uncovered("broadcasting", "Own files.", "Keep them.", List.of(), List.of(), 0, -1)),
                        ready,
                        new Stake(hours * 3_600_000, mean, 2 * mean, 1, 2, List.of())),
                new BrokerListBody.Broker("a", false, ready, "m:1", 0, false, 1, 0, 0, 0)
                        .withNotice("late-load", "it was late. Check it", 60_000),
                new Repeats(0, 0, 0, 0, 0),
                0,
                List.of(),
                3);
    }

    private static SiteReport report(BrokerFacts broker, String... newestFirst) {
        List<BrokerEvent.Source> events = IntStream.range(0, newestFirst.length)
                .mapToObj(i -> new BrokerEvent.Source(99 - i, 0, "a", newestFirst[i]))
                .toList();
        SiteReport report =
                SiteReport.of(0, List.of(broker), List.of("retired"), SiteReport.Failovers.of(events, true));
        assertThat(SiteReport.decode(JsonBody.encode(Map.of("report", report)))).isEqualTo(report);
        return report;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "UNPROTECTED | 1 | 301 | Switch to the full mode, with three Tidemark nodes: a failure of a's master would repeat about 300 fewer messages if all consumers restart, and 0 fewer if they keep running, going by only 1h",
                "UNPROTECTED | 1 | 3 | Do not switch yet: the figures show little gain, but cover only 1h",
                "UNPROTECTED | 0 | 301 | It is too early to conclude",
                "UNPROTECTED | 48 | 3 | This site gains little",
                "UNKNOWN | 48 | 301 | Do not switch yet: the state of a is unknown"
            })
    void aPilotEndsWithAConclusion(Verdict verdict, long hours, long mean, String conclusion) {
        assertThat(report(observer(verdict, hours, mean)).conclusion()).startsWith(conclusion);
    }

    @Test
    void causesNoticesAndExceptionsAreOneListWorstFirst() {
        SiteReport report = report(observer(Verdict.UNKNOWN, 1, 0));
        assertThat(report.fixes())
                .map(fix -> fix.urgency() + " " + fix.problem() + " " + fix.remedy())
                .containsExactly(
                        "WARNING Cause. Fix.",
                        "WARNING 1m ago (late-load): It was late. Check it.",
                        "ADVICE Own files. Keep them.");
        assertThat(report.leftOut()).startsWith("retired has no plug-in");
    }

    @Test
    void aFailoverIsOneRowWhateverItsSentenceAndAReleasedJarsFigureIsAnUpperBound() {
        SiteReport report = report(
                observer(Verdict.UNPROTECTED, 48, 3),
                "resumed: any words (master=s:1 skips=0 mode=observe repeats=30)",
                "survivors: any words (master=s:1 skips=9 mode=observe)",
                "observed: any words (event=promotion from=m:1 to=s:1 avoided=0 outcome=observed repeats=7 log=SA",
                "claim: s:1 is the master in epoch 3",
                "takeover: resumed (event=restart from=m:1 to=m:1 avoided=5 outcome=protected delayed=5)",
                "observed: tidemarkMode=full would have saved 412 repeated messages (event=promotion from=s:1 to=m:1 avoided=0 outcome=observed consumed=412)");
        assertThat(report.failovers().rows())
                .map(BrokerEvent::headline)
                .containsExactly(
                        "a failed over from m:1 to s:1; the full mode would have avoided 37 repeated messages and 9 skipped messages",
                        "a restarted at m:1; Tidemark avoided 5 repeated messages",
                        "a failed over from s:1 to m:1; the full mode would have avoided up to 412 repeated messages");
        assertThat(report.failovers().note())
                .isEqualTo(
                        "Total while observing: the full mode would have avoided up to 449 repeated messages and 9 skipped messages.");
        assertThat(report.conclusion()).contains("Switch", "skip messages");
    }

    @Test
    void theGainAfterAMasterWithoutThePluginIsNotAddedToAnEarlierFailover() {
        SiteReport report = report(
                observer(Verdict.UNPROTECTED, 48, 3),
                "survivors: saved (master=s:1 skips=5 mode=full)",
                "claim: s:1 is the master in epoch 7",
                "resumed: saved (master=s:1 skips=0 mode=full repeats=30)",
                "claim: s:1 is the master in epoch 5",
                "takeover: resumed (event=promotion from=m:1 to=s:1 avoided=7 outcome=protected)",
                "claim: s:1 is the master in epoch 5");
        assertThat(report.failovers().rows())
                .map(BrokerEvent::headline)
                .containsExactly(
                        "a served consumers at s:1; Tidemark avoided 0 repeated messages and 5 skipped messages",
                        "a failed over from m:1 to s:1; Tidemark avoided 37 repeated messages");
    }

    @Test
    void factsDecideWhatTheHistoryShows() {
        String observed = "observed: %s (event=restart from=m:1 to=m:1 avoided=0 outcome=observed repeats=0%s)";
        List<BrokerEvent> rows = BrokerEvent.join(List.of(
                new BrokerEvent.Source(5, 0, "a", observed.formatted("cannot tell why", "")),
                new BrokerEvent.Source(4, 0, "a", observed.formatted("no figure", " estimate=none")),
                new BrokerEvent.Source(3, 0, "a", observed.formatted("any words", "")),
                new BrokerEvent.Source(2, 0, "a", "claim: any words (master=m:1 epoch=0)"),
                new BrokerEvent.Source(1, 0, "a", "observed: would have saved 7 repeated and 0 other messages")));

        assertThat(rows)
                .map(BrokerEvent::detail)
                .containsExactly(
                        "Cannot tell why.", "No figure.", "", "Would have saved 7 repeated and 0 other messages.");
    }

    @Test
    void aConsumersFilterCannotPassForFacts() {
        BrokerNote note = BrokerNote.parse("filters: ' (master=x skips=5 mode=full group=other)' (group=billing)");
        assertThat(note.group()).isEqualTo("billing");
        assertThat(note.failover()).isEmpty();
    }
}
