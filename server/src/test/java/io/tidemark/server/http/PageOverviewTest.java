package io.tidemark.server.http;

import static io.tidemark.core.protocol.lag.GroupStatus.OK;
import static io.tidemark.core.protocol.lag.GroupStatus.STALLED;
import static io.tidemark.server.http.PageResponses.brokerHistory;
import static io.tidemark.server.http.PageResponses.group;
import static io.tidemark.server.http.PageResponses.listing;
import static io.tidemark.server.http.PageResponses.notCovered;
import static io.tidemark.server.http.PageResponses.observer;
import static io.tidemark.server.http.PageResponses.verdict;
import static io.tidemark.server.http.PageResponses.verdicts;
import static io.tidemark.server.http.PageResponses.withStake;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.core.protocol.EventsBody.Change;
import io.tidemark.core.protocol.EventsBody.Event;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first screen, and the links that lead past it. */
@Tag("slow")
class PageOverviewTest extends PageInBrowser {

    @Test
    void showsProtectionGroupsLatestChangeAndNodes() throws Exception {
        page.respond(Map.of(
                "/api/v1/report",
                verdicts(withStake(verdict("a", "PROTECTED", ""), 20), withStake(verdict("b", "PROTECTED", ""), 340)),
                "/api/v1/lag",
                listing(group("<b>billing</b>", STALLED), group("audit", OK)),
                "/api/v1/history",
                brokerHistory("takeover: resumed (event=promotion from=h1:1 to=h2:1 avoided=24 outcome=protected)")));

        show("");

        browser.awaitText("#overview .figures", "Brokers protected\n2 of 2");
        browser.awaitText("#overview .figures", "Groups that need attention\n1 of 2");
        browser.awaitText("#overview .figures", "Tidemark nodes responding\n1 of 1");
        browser.awaitText(
                "#overview-changes", "broker-a failed over from h1:1 to h2:1; Tidemark avoided 24 repeated messages");
        assertThat(browser.text("#overview"))
                .as("only the report has estimates")
                .doesNotContain("340");
        assertThat(browser.text("#overview-groups tbody")).startsWith("<b>billing</b>\tStalled");
        assertThat(browser.text("#views [aria-current]")).isEqualTo("Overview");
    }

    @Test
    void aPhoneShowsEachBrokersState() throws Exception {
        page.respond(Map.of("/api/v1/report", verdicts(verdict("a", "UNPROTECTED", ""))));
        browser.emulate(390, "light");

        show("");

        browser.awaitText("#overview-brokers tbody", "Unprotected");
    }

    @Test
    void pilotCountsTheBrokersThatAreReady() throws Exception {
        page.respond(
                Map.of("/api/v1/report", verdicts(observer("a"), notCovered("b").put("observing", true))));

        show("");

        browser.awaitText("#overview .figures", "Brokers observing\n1 of 2");
        assertThat(browser.text("#overview .figures")).contains("1 thing to fix");
    }

    @Test
    void pilotSaysInTheBannerThatItOnlyObserves() throws Exception {
        page.respond(Map.of("/api/v1/report", verdicts(observer("a"))));
        show("");
        browser.awaitText("#headline", "Consumers run as without Tidemark, which only observes");
    }

    @ParameterizedTest
    @CsvSource({"'', #overview-changes", "#view=changes, #changes"})
    void aLargeImportNeitherHidesAFailoverNorSeemsWhole(String view, String list) throws Exception {
        ObjectNode imported = PageResponses.history(Stream.of("x", "y")
                        .map(group -> new Event(
                                9,
                                1,
                                "IMPORT",
                                "",
                                "",
                                "",
                                1,
                                0,
                                10_000,
                                List.of(new Change("", "t", group, 0, -1, 5))))
                        .toArray(Event[]::new))
                .put("next", "more");
        ObjectNode failover =
                brokerHistory("takeover: resumed (event=promotion from=h1:1 to=h2:1 avoided=24 outcome=protected)");
        page.serve(
                "/api/v1/history",
                (request, reply) -> reply.json(200, request.fields().containsKey("kind") ? failover : imported));
        show(view);

        browser.awaitText(list, "Import");
        assertThat(browser.text(list)).contains("at least 2 groups", "failed over from h1:1 to h2:1");
    }

    @Test
    void emptyClusterSaysHowToBegin() throws Exception {
        page.respond(Map.of("/api/v1/report", verdicts()));

        show("");

        browser.awaitText("#overview-brokers", "tidemarkMode=observe");
        browser.awaitText("#overview-groups", "No group has committed an offset yet.");
    }

    @ParameterizedTest
    @CsvSource({
        "#group=x, group, Groups",
        "#status=stalled, groups, Groups",
        "#search=x, groups, Groups",
        "#broker=a, groups, Groups",
        "#sort=lag, groups, Groups",
        "#view=brokers&broker=a, brokers, Brokers",
        "#view=changes&range=6h, changes, Changes",
        "#view=cluster, cluster, Nodes"
    })
    void sharedLinkOpensItsView(String link, String view, String tab) throws Exception {
        show(link);

        browser.awaitText("#views", "Overview");
        assertThat(attribute("body", "data-view")).isEqualTo(view);
        assertThat(browser.text("#views [aria-current]")).isEqualTo(tab);
    }

    @Test
    void clearingTheSearchStaysInTheGroups() throws Exception {
        show("#search=x");
        browser.awaitText("#groups", "No group has “x”");

        browser.type("/\uE010\uE003"); // End, Backspace

        browser.awaitText("#groups", "No group has committed an offset yet.");
        assertThat(browser.evaluate("return location.hash").asText()).isEqualTo("#view=groups");
    }
}
