package io.tidemark.server.http;

import static io.tidemark.server.http.PageResponses.notCovered;
import static io.tidemark.server.http.PageResponses.observer;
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

    private static final String VERDICTS = "/api/v1/report";

    @Test
    void pilotShowsPeriodCoverageStakeAndTheGroupsThatWouldNotGain() throws Exception {
        ObjectNode first = withStake(observer("a"), 340, "billing", "g1", "g2", "g3", "g4", "g5", "g6", "g7");
        first.putArray("uncovered")
                .addPOJO(new Uncovered("late-commits", "Late.", "Commit.", List.of(), List.of("<b>g</b>"), 3, 550))
                .addPOJO(new Uncovered("one-server", "One address.", "List all.", List.of(), List.of(), 0, -1));
        ObjectNode second = withStake(observer("b"), 90, "billing", "h1", "h2", "h3");
        second.putArray("skippedGroups").add("odd");
        page.respond(Map.of(VERDICTS, verdicts(first, second, notCovered("c").put("observing", true))));

        show("#view=report");

        browser.awaitText("#report-conclusion", "Do not switch yet: the figures show little gain");
        browser.awaitText("#report-failovers", "No failover or restart is recorded.");
        assertThat(browser.text("#report-brokers [data-key=a]"))
                .contains(
                        "7 messages without Tidemark, 0 with it",
                        "340 messages without Tidemark, 3 with it\npeak without it: 680 on Jan 1",
                        "last 3 hours");
        assertThat(browser.text("#report-brokers [data-key=c]")).contains("Not covered");
        assertThat(keys("#report-groups")).hasSize(10);
        assertThat(browser.text("#report-fixes"))
                .containsSubsequence("odd", "One address.", "List all.", "Late.", "<b>g</b>", "Commit.", "No plug-in.");
    }

    @Test
    void aRealNodeWithoutBrokersSaysHowToBegin() throws Exception {
        show("#view=report");
        browser.awaitText("#report-conclusion", "No broker reports yet");
        assertThat(browser.text("#report")).doesNotContain("undefined", "NaN");
    }
}
