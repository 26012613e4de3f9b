package io.tidemark.server.http;

import static io.tidemark.core.protocol.lag.GroupStatus.OK;
import static io.tidemark.core.protocol.lag.GroupStatus.STALLED;
import static io.tidemark.server.http.PageResponses.NOW;
import static io.tidemark.server.http.PageResponses.description;
import static io.tidemark.server.http.PageResponses.group;
import static io.tidemark.server.http.PageResponses.listing;
import static io.tidemark.server.http.PageResponses.observer;
import static io.tidemark.server.http.PageResponses.position;
import static io.tidemark.server.http.PageResponses.verdict;
import static io.tidemark.server.http.PageResponses.verdicts;
import static io.tidemark.server.http.PageResponses.withStake;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a reader understands without the manual. */
@Tag("slow")
class PageWordsTest extends PageInBrowser {

    @ParameterizedTest
    @CsvSource({"'', #overview-brokers tbody", "#view=brokers, #protection tbody", "#view=report, #report-brokers tbody"
    })
    void onlyTheReportHasRepeatsAndRaftStaysInTheNodesView(String view, String table) throws Exception {
        page.respond(Map.of("/api/v1/report", verdicts(withStake(verdict("a", "PROTECTED", ""), 177))));

        show(view);

        browser.awaitText(table, "Protected");
        browser.awaitText("#headline", "Consumers");
        assertThat(browser.text("main").contains("177 messages without Tidemark, 3 with it"))
                .isEqualTo(view.equals("#view=report"));
        assertThat(browser.text("main")).doesNotContainPattern("(?i)\\b(leader|voters?|members?|term|entries|raft)\\b");
    }

    @Test
    void legendAndTooltipsExplainTheTermsOnTheScreenAndNoOthers() throws Exception {
        page.respond(Map.of("/api/v1/report", verdicts(verdict("a", "UNPROTECTED", "It is not attached."))));

        show("#view=brokers");

        browser.awaitText("#legend", "Attached");
        assertThat(browser.text("#legend")).contains("Unprotected").doesNotContain("Leader", "Stalled");
        assertThat(attribute("#broker-status .badge", "title")).contains("failover");

        click("#views [href='#view=cluster']");
        browser.awaitText("#legend", "Entries behind");
        assertThat(attribute("#members th:nth-child(3)", "title")).contains("election");
    }

    @Test
    void stalledGroupDoesNotSeemToHaveJustMoved() throws Exception {
        page.respond(Map.of(
                "/api/v1/lag",
                listing(
                        group("some", STALLED).put("movedMillis", NOW - 1_000),
                        group("all", STALLED).put("movedMillis", NOW - 300_000),
                        group("well", OK).put("movedMillis", NOW - 1_000))));

        show("#view=groups");

        browser.awaitText("[data-group=well]", "1 s ago");
        assertThat(browser.text("[data-group=some]"))
                .contains("a queue is stuck")
                .doesNotContain("1 s");
        assertThat(browser.text("[data-group=all]")).contains("5 min ago");
    }

    @Test
    void backlogThatShrinksIsSaidToShrink() throws Exception {
        ObjectNode slow = group("g", OK).put("catchUpMillis", 240_000);
        page.respond(
                Map.of("/api/v1/lag", listing(slow), "/api/v1/lag/", description(slow, List.of(position("", 0, OK)))));

        show("#group=g");

        browser.awaitText("#group-status", "work off a backlog");
        assertThat(browser.text("#group .figures")).contains("1,200 messages");
    }

    @Test
    void noBannerOfAPilotSuggestsThatConsumersDependOnTheNode() throws Exception {
        page.respond(Map.of("/api/v1/report", verdicts(observer("a"))));
        show("#view=cluster");
        browser.awaitText("#verdict", "a is observing");
        assertPilotIsIndependent();

        page.reject("/api/v1/report", 503, "busy");
        page.notReady("the node is stopping");
        browser.awaitText("#verdict", "the node is stopping");
        assertPilotIsIndependent();

        page.stop();
        browser.awaitText("#verdict", "cannot reach");
        assertPilotIsIndependent();
        page.start();
    }

    @Test
    void invalidModeIsNoPilot() throws Exception {
        ObjectNode broker = observer("a").put("kind", "bad-setting").put("wouldBeProtected", false);
        page.respond(Map.of("/api/v1/report", verdicts(broker)));
        show("");
        browser.awaitText("#headline", "not protected in a failover of a");
    }

    @Test
    void remedysCommandHasABlockOfItsOwn() throws Exception {
        ObjectNode broker =
                verdict("a", "UNKNOWN", "Gone.").put("remedy", "Start it, or run 'tidemark brokers retire a'.");
        page.respond(Map.of("/api/v1/report", verdicts(broker)));
        show("#view=brokers");
        browser.awaitText("#fixes .command code", "tidemark brokers retire a");
        assertThat(browser.text("#fixes tbody")).contains("Start it, or run:");
    }

    @Test
    void brokerThatIsNotProtectedPromisesNothingByItsFiguresOrItsMaster() throws Exception {
        ObjectNode broker = withStake(verdict("a", "UNKNOWN", "Gone."), 185);
        ((ObjectNode) broker.get("members").get(0)).put("role", "master").put("verdict", "PROTECTED");
        page.respond(Map.of("/api/v1/report", verdicts(broker)));
        show("#view=brokers");
        browser.awaitText("#replicas tbody", "only in its own restart");
        show("#view=report");
        browser.awaitText("#report-brokers tbody", "not assured now");
    }

    private static void assertPilotIsIndependent() throws Exception {
        assertThat(browser.text("#verdict")).containsIgnoringCase("consumers do not depend on");
        assertThat(browser.text("#verdict") + browser.text("#cluster-standing"))
                .doesNotContain("committed", "clients", "is lost", "fail over");
    }
}
