package io.tidemark.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The skips of broker a, whose master is now n:1. */
class SkipTest {
    private final List<SkipHistory.Noted> notes = new ArrayList<>();
    private final List<SkipHistory.Reset> resets = new ArrayList<>();
    private final Map<String, Long> dismissals = new HashMap<>();
    private final String settings = "fileReservedTime=48";
    private long counted;
    private long nowMillis;

    @Test
    void aGroupsSkipsHaveOneCommandAndJoinedRanges() {
        skip(10, "billing", "queues=1:200-204,0:100-124");
        skip(20, "billing", "queues=0:125-145");

        assertThat(report().skipped()).isEqualTo("Consumers never received 51 messages after a failover.");
        assertThat(commands()).containsExactly("tidemark redeliver --group billing");
        assertThat(report().skips().get(0).ranges())
                .containsExactly(new Skip.Range(0, 100, 145), new Skip.Range(1, 200, 204));
    }

    @Test
    void aLaterResetClosesTheOffsetsFromItsTargetOn() {
        skip(10, "billing", "queues=0:100-124,1:200-204");
        reset(9, 0, 100);
        reset(11, 0, 101);
        reset(12, 1, 200);
        assertThat(states()).containsExactly("OPEN 1", "REPLAYED 29");

        reset(13, 0, 90);

        assertThat(report().skipped()).isEmpty();
        assertThat(commands()).isEmpty();
    }

    @Test
    void aDeliveryOrDismissalClosesExactlyItsOffsetsOfEarlierSkips() {
        settle(9, "delivered", new Skip.Range(0, 0, 500));
        skip(10, "billing", "queues=0:100-124");
        settle(11, "delivered", new Skip.Range(0, 100, 109));
        settle(12, "dismissed", new Skip.Range(0, 120, 130));
        settle(13, "delivered", new Skip.Range(1, 110, 119));

        assertThat(states()).containsExactly("OPEN 10", "DELIVERED 10", "DISMISSED 5");
        assertThat(report().skips().get(0).ranges()).containsExactly(new Skip.Range(0, 110, 119));
    }

    @Test
    void whatDifferentFiltersHavePassedIsNoCertainSkip() {
        skip(10, "billing", "cause=filters queues=0:100-124");
        counted = 3;

        assertThat(report().skipped())
                .isEqualTo(
                        "Consumers never received 3 messages after a failover. Consumers with different filters may have dropped any of 25 messages.");
    }

    @Test
    void skipsWithoutOffsetsAreDismissedUntilTheNextFailover() {
        counted = 3;
        dismissals.put("a", 98L);
        assertThat(states()).containsExactly("OPEN 3");

        dismissals.put("a", 100L);

        assertThat(states()).isEmpty();
    }

    @Test
    void aSkipLeadsOnlyAsLongAsTheBrokerKeepsMessages() {
        skip(10, "billing", "queues=0:100-124");
        counted += 7;
        nowMillis = Duration.ofHours(47).toMillis();
        assertThat(report().skipped()).contains("32 messages");

        nowMillis = Duration.ofHours(49).toMillis();
        assertThat(report().skipped()).isEmpty();
        assertThat(report().skips()).map(Skip::state).containsExactly(Skip.State.EXPIRED);
    }

    @Test
    void theListSaysWhatItsBoundOrAnOldEventLeavesOut() {
        counted = 3;
        assertThat(report().skips().get(0).headline()).contains("3 messages on a", "not listed");

        for (int i = 0; i < 102; i++) {
            skip(10, "g" + i, "queues=0:1-2");
        }
        assertThat(report().skips()).hasSize(101);
        assertThat(report().skips().get(100).headline()).contains("7 more messages on a");
        assertThat(report().skipped()).contains("207 messages");
    }

    @Test
    void aNoteWhoseGroupWasCutOffIsWhole() {
        assertThat(SkipNote.parse("billing", "skipped: any (topic=orders stored=5 queues=3:7-7 group=bil..."))
                .map(note -> note.inWords("a"))
                .contains("Group billing skipped 1 message of topic orders on a: queue 3, offset 7.");
    }

    private void skip(long revision, String group, String facts) {
        SkipNote note = SkipNote.parse(
                        group, "skipped: any (topic=orders stored=5000 " + facts + " group=" + group + ")")
                .orElseThrow();
        notes.add(new SkipHistory.Noted(revision, 0, "a", note));
        counted += Skip.count(note.ranges());
    }

    private void settle(long revision, String kind, Skip.Range range) {
        String reason = kind + ": " + SkipNote.text("why (really)", "billing", "orders", range);
        notes.add(new SkipHistory.Noted(
                revision, 0, "a", SkipNote.parse("billing", reason).orElseThrow()));
    }

    private List<String> states() {
        return report().skips().stream()
                .map(skip -> skip.state() + " " + skip.messages())
                .toList();
    }

    private void reset(long revision, int queueId, long offset) {
        resets.add(new SkipHistory.Reset(revision, new SkipHistory.Queue("a", "billing", "orders", queueId), offset));
    }

    private List<String> commands() {
        return report().skips().stream()
                .flatMap(skip -> skip.commands().stream())
                .map(words -> String.join(" ", words))
                .toList();
    }

    private SiteReport report() {
        List<BrokerFacts> facts = new ArrayList<>();
        facts.add(broker("a", settings));
        var count =
                new BrokerEvent.Source(99, 0, "a", "survivors: any (master=s:1 skips=" + counted + " mode=observe)");
        SiteReport report = SiteReport.of(
                nowMillis,
                facts,
                List.of(),
                SiteReport.Failovers.of(List.of(count), true),
                new SkipHistory(notes, resets, dismissals));
        assertThat(SiteReport.decode(JsonBody.encode(Map.of("report", report)))).isEqualTo(report);
        return report;
    }

    private static BrokerFacts broker(String name, String settings) {
        Verdict verdict = Verdict.UNPROTECTED;
        var forecast = new MemberReport.Forecast(verdict, "observing", "", "", "master", 1, 0, 0, 0, List.of());
        var master = new MemberReport(
                "n:1",
                1,
                1,
                false,
                "observe",
                "",
                "5.3.3",
                forecast,
                "",
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                null,
                List.of(settings.split(" ", -1)));
        var check = new BrokerCheck(
                new BrokerVerdict(name, verdict, "observing", "", "", "failover", true, 0, 0, List.of(), List.of()),
                List.of(),
                true,
                null);
        var claim = new BrokerListBody.Broker(name, false, true, "n:1", 0, false, 1, 0, 0, 0);
        return new BrokerFacts(check, claim, null, 0, List.of(master), 1);
    }
}
