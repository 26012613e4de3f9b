package io.tidemark.server.http;

import static io.tidemark.server.http.PageResponses.brokerHistory;
import static io.tidemark.server.http.PageResponses.notCovered;
import static io.tidemark.server.http.PageResponses.observer;
import static io.tidemark.server.http.PageResponses.verdict;
import static io.tidemark.server.http.PageResponses.verdicts;
import static io.tidemark.server.http.PageResponses.withStake;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.core.protocol.verdict.Uncovered;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The report on what Tidemark gains. */
@Tag("slow")
class PageReportTest extends PageInBrowser {

    private static final String VERDICTS = "/api/v1/verdicts";
    private static final String HISTORY = "/api/v1/history";

    @Test
    void pilotShowsPeriodCoverageStakeAndTheGroupsThatWouldNotGain() throws Exception {
        ObjectNode first = withStake(observer("a"), 340, "billing", "g1", "g2", "g3", "g4", "g5", "g6", "g7");
        first.putArray("uncovered")
                .addPOJO(new Uncovered("late-commits", "Late.", "Commit.", List.of(), List.of("<b>g</b>"), 3, 550))
                .addPOJO(new Uncovered("one-server", "One address.", "List all.", List.of(), List.of(), 0, -1));
        ObjectNode second = withStake(observer("b"), 90, "billing", "h1", "h2", "h3");
        second.putArray("skippedGroups").add("odd");
        page.respond(Map.of(
                VERDICTS, verdicts(first, second, notCovered("c").put("observing", true)), HISTORY, brokerHistory()));

        show("#view=report");

        browser.awaitText("#report-conclusion", "2 of 3 brokers would be protected in full mode");
        browser.awaitText("#report-failovers", "No failover or restart is recorded.");
        assertThat(browser.text("#report-period")).contains("the last 3 hours", "counted since Jan 1");
        assertThat(browser.text("#report-brokers [data-key=a]")).contains("340\npeak 680", "3\npeak 6, plus up to 550");
        assertThat(browser.text("#report-brokers [data-key=c]")).contains("Not covered", "No plug-in.", "Fix it.");
        assertThat(keys("#report-groups")).hasSize(10).startsWith("billing").endsWith("h1", "h2");
        assertThat(browser.text("#report-gaps"))
                .containsSubsequence("<b>g</b>", "3 groups in all", "Late.", "Commit.", "odd", "cannot store")
                .doesNotContain("One address.");
        assertThat(browser.text("#report-risks")).contains("One address.", "List all.");
    }

    @Test
    void estimatesOfAnObserverAreNotCountedAsAvoided() throws Exception {
        page.respond(Map.of(
                VERDICTS,
                verdicts(verdict("broker-a", "PROTECTED", "")),
                HISTORY,
                brokerHistory(
                        "takeover: resumed (event=promotion from=h2:1 to=h1:1 avoided=24 outcome=protected)",
                        "survivors: tidemarkMode=full would have saved 9 messages (master=h2:1 skips=9 mode=observe)",
                        "observed: tidemarkMode=full would have saved 412 repeated messages"
                                + " (event=promotion from=h1:1 to=h2:1 avoided=0 outcome=observed)",
                        "observed: tidemarkMode=full would have saved 7 repeated messages (consumed=7 delayed=0)")));

        show("#view=report");

        browser.awaitText("#report-failovers tbody", "to h2:1; Tidemark would have avoided 412 repeats and 9 skips");
        assertThat(keys("#report-failovers")).hasSize(2);
        assertThat(browser.text("#report-failovers .message"))
                .isEqualTo("In 1 failover in full mode, Tidemark avoided 24 repeats and 0 skips."
                        + " In 1 failover in observe mode, Tidemark would have avoided 412 repeats and 9 skips.");
        assertThat(browser.text("#report .figures")).contains("Avoided so far\n24 repeats");
    }

    @Test
    void worksWithoutMeansAndWithoutHistory() throws Exception {
        page.respond(Map.of(VERDICTS, verdicts(verdict("a", "PROTECTED", ""))));
        page.reject(HISTORY, 409, "history is turned off");

        show("#view=report");

        browser.awaitText("#report-failovers", "history is turned off");
        browser.awaitText("#report-conclusion", "A failover now would repeat about 1,200 messages");
        assertThat(browser.text("#report-period")).isEqualTo("No means or peaks are recorded yet.");
        assertThat(browser.text("#report")).doesNotContain("undefined", "NaN");
    }
}
