package io.tidemark.server.http;

import static io.tidemark.server.http.PageResponses.NOW;
import static io.tidemark.server.http.PageResponses.observer;
import static io.tidemark.server.http.PageResponses.verdicts;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages that a pilot's consumers have skipped, and the ways in which they can lose more. */
@Tag("slow")
class PageSkipsTest extends PageInBrowser {

    private static final String SKIPPED = "Consumers never received 51 messages after a failover";

    @ParameterizedTest
    @CsvSource({"'', #overview", "#view=report, #report"})
    void skippedMessagesLeadWithTheirRangesAndCommands(String view, String section) throws Exception {
        serve("OPEN");

        show(view);

        browser.awaitText("#verdict[data-level=warning] #headline", SKIPPED);
        assertThat(browser.text(section + " .skips"))
                .containsSubsequence(
                        "Group <b>|g never received",
                        "queue 0: offsets 100 to 1124",
                        "queue 1: offset 7",
                        "It repeats some.",
                        "sh bin/mqadmin resetOffsetByTime -g '<b>|g' -o 100 -n \"${NAMESRV_ADDR:?}\"");
        assertThat(browser.text(section)).doesNotContain("Nothing to fix", "Prevented");
        assertThat(browser.evaluate("return document.querySelectorAll('#report-losses [data-sign=well]').length")
                        .asInt())
                .isZero();
    }

    @Test
    void everyViewsBannerLeadsToTheSkips() throws Exception {
        serve("OPEN");
        show("#view=groups");
        browser.awaitText("#headline", SKIPPED);
        click("#verdict-brokers a");
        browser.awaitText("#report .skips", "resetOffsetByTime");
    }

    @Test
    void replayedSkipIsOnlyInTheReportAndOffersNoCommand() throws Exception {
        serve("REPLAYED");

        show("");
        browser.awaitText("#verdict[data-level=well]", "a is observing");
        assertThat(browser.text("#overview")).doesNotContain("never received");

        click("#views [href='#view=report']");
        browser.awaitText("#report .skips", "Replayed");
        assertThat(browser.text("#report .skips")).doesNotContain("mqadmin");
    }

    @Test
    void lossHasItsRemedyWithoutTidemarkAndItsCost() throws Exception {
        serve("REPLAYED");
        show("#view=report");
        browser.awaitText("#report-losses tbody", "Consumers skip.");
        assertThat(browser.text("#report-losses tbody"))
                .containsSubsequence(
                        "At risk", "Set allAck.", "Cost: Sends wait.", "The full mode would prevent this.");
    }

    /** Like a node, lists skips only in the report that reads the history. */
    private void serve(String state) throws Exception {
        ObjectNode brief = new JsonMapper().valueToTree(verdicts(observer("a")));
        brief.putArray("losses")
                .addObject()
                .putPOJO("brokers", List.of("a"))
                .put("kind", "skipping-consumers")
                .put("cause", "allAck=false")
                .put("prevented", true)
                .put("active", true)
                .put("text", "All of it.")
                .put("problem", "Consumers skip.")
                .put("outlook", "The full mode would prevent this.")
                .put("remedy", "Set allAck.")
                .put("cost", "Sends wait.");
        boolean open = state.equals("OPEN");
        ObjectNode whole = brief.deepCopy().put("skipped", open ? SKIPPED + "." : "");
        whole.putArray("skips")
                .addObject()
                .put("broker", "a")
                .put("group", "<b>|g")
                .put("topic", "orders")
                .put("timeMillis", NOW)
                .put("messages", 51)
                .put("state", state)
                .putPOJO(
                        "ranges",
                        List.of(
                                Map.of("queueId", 0, "from", 100, "to", 1_124),
                                Map.of("queueId", 1, "from", 7, "to", 7)))
                .put("headline", "Group <b>|g never received 51 messages.")
                .putPOJO("advice", List.of("It repeats some."))
                .putPOJO(
                        "commands",
                        open
                                ? List.of(List.of("mqadmin", "resetOffsetByTime", "-g", "<b>|g", "-o", "100"))
                                : List.of());
        page.serve(
                "/api/v1/report",
                (request, reply) -> reply.json(200, request.fields().containsValue("failovers") ? whole : brief));
    }
}
