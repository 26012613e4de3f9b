package io.tidemark.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.raft.TableChange;
import io.tidemark.table.Claimant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The web page in a browser, with one store in this process behind it. */
@Tag("system")
class WebPageTest extends PageInBrowser {

    @Test
    void aGroupIsFoundAndOpenedByTheKeyboardAlone() throws Exception {
        CommitOffsetsBody.Builder batch = CommitOffsetsBody.builder().add("", "orders", "the-billing", 3, 1_000);
        for (int i = 0; i < 200; i++) {
            batch.add("", "orders", "group-" + i, 0, 1);
        }
        page.commit(batch);

        show("#view=groups");
        browser.awaitText("#groups", "Next page");
        assertThat(browser.evaluate("return document.querySelectorAll('#groups tbody tr').length")
                        .asInt())
                .isEqualTo(50);
        browser.type("/BILL");
        browser.awaitText("#groups tbody", "the-billing"); // it was not on the first page
        assertThat(browser.evaluate("return location.hash").asText()).isEqualTo("#search=BILL");
        browser.type("\uE015\uE007"); // Down, Enter
        browser.awaitText("#positions", "1,000");
        assertThat(browser.evaluate("return document.activeElement.id").asText())
                .isEqualTo("group-title");
    }

    @Test
    @Tag("slow")
    void lagIsUnknownWithoutABrokerAndHistoryMayBeOff() throws Exception {
        page.commit(CommitOffsetsBody.builder().add("", "orders", "billing", 3, 1_000));

        page.reject("/api/v1/history/", 409, "history is turned off");

        show("#view=groups");
        browser.awaitText("#groups tbody", "unknown\tunknown");
        assertThat(browser.text("#groups .unknown-lag")).contains("broker plug-in");

        show("#group=billing");
        browser.awaitText("#positions tbody", "unknown\tunknown\t1,000\tunknown");
        assertThat(browser.text("#lag-value")).isEqualTo("unknown");
        assertThat(browser.text("#group .unknown-lag")).contains("broker plug-in");
        browser.awaitText("#events", "history is turned off");
        browser.awaitText("#traffic-value", "produced unknown, consumed 0");
    }

    @Test
    @Tag("slow")
    void oneOfAHundredThousandGroupsIsFoundByAPartOfItsName() throws Exception {
        for (int i = 0; i < 100; i++) {
            CommitOffsetsBody.Builder batch = CommitOffsetsBody.builder();
            for (int j = 0; j < 1_000; j++) {
                batch.add("", "orders", "group-%05d".formatted(1_000 * i + j), 0, 1);
            }
            page.commit(batch);
        }

        show("#view=groups");
        browser.awaitText("#groups", "Next page");
        browser.type("/77777");
        browser.awaitText("#groups tbody", "group-77777");
    }

    @Test
    void onAPhoneInDarkColoursThePageAndItsChartsFitTheScreen() throws Exception {
        page.commit(CommitOffsetsBody.builder().add("", "orders", "billing", 3, 1_000));
        String red = "return parseInt(getComputedStyle(document.body).color.match(/[0-9]+/)[0])";
        browser.emulate(375, "dark");
        try {
            show("#group=billing");
            browser.awaitText("#group", "1,000");
            assertThat(browser.evaluate("return document.querySelectorAll('#group .chart canvas').length")
                            .asInt())
                    .isEqualTo(2);
            assertThat(browser.evaluate("return document.documentElement.scrollWidth")
                            .asInt())
                    .isLessThanOrEqualTo(375);
            assertThat(browser.evaluate(red).asInt()).as("light letters").isGreaterThan(192);
        } finally {
            browser.emulate(0, "light");
        }
        assertThat(browser.evaluate(red).asInt()).as("dark letters").isLessThan(64);
    }

    @Test
    void aBrokerAppearsWhenItClaimsAndItsOwnerStaysText() throws Exception {
        show("#view=brokers");
        browser.awaitText("main", "tidemarkMode=observe");

        page.served.store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.CLAIMS));
        page.served.store.changeAndWait(TableChange.claim("", 0, new Claimant(3, "<b>host</b>:10911", 1, true)));

        browser.awaitText("#fixes tbody", "<b>host</b>:10911");
        assertThat(browser.text("#fixes td")).isEqualTo("broker-a");
    }

    @Test
    void rejectedPositionsAndADaysNoticesAreThingsToFix() throws Exception {
        page.respond(Map.of(
                "/api/v1/report",
                PageResponses.reportOnClaims(
                        attached("broker-a").withNotice("rewound", "replayed", 7_200_000),
                        attached("broker-b").withNotice("other-log", "<b>mount</b> the volume", 120_000),
                        attached("broker-c").withNotice("failed", "long ago", 86_400_001),
                        new Broker("broker-d", false, true, "10.0.0.8:10911", 1, false, 42, 12, 4, 0))));

        show("#view=brokers");

        browser.awaitText("#verdict-brokers", "2 things to fix");
        browser.awaitText("#fixes tbody", "rewound");
        assertThat(browser.text("#fixes tbody"))
                .containsSubsequence("broker-b", "<b>mount</b> the volume", "broker-d", "cannot store", "broker-a")
                .doesNotContain("broker-c");
    }

    private static Broker attached(String name) {
        return new Broker(name, false, true, "10.0.0.7:10911", 3, false, 41, 12, 0, 0);
    }

    @Test
    void emptyTableShowsAMessage() throws Exception {
        show("#view=groups");
        browser.awaitText("#groups", "No group has committed an offset yet.");
    }

    @Test
    void linkParametersAreShownAsTextAndNeverAsHtml() throws Exception {
        show("#search=%3Cb%3Ebilling");
        browser.awaitText("#groups", "No group has “<b>billing” in its name.");
        show("#group=%3Cb%3Ebilling");
        browser.awaitText("#group-title", "<b>billing");
        browser.awaitText("#group-message", "cannot be loaded");
    }

    @Test
    void aNodeThatFallsSilentIsNamedUntilItRespondsAgain() throws Exception {
        show("");
        browser.awaitText("#headline", "offsets can be saved");
        page.stop();
        browser.awaitText("#headline", "the page cannot reach node n1");
        page.start();
        browser.awaitText("#headline", "offsets can be saved");
    }

    @Test
    void electionIsShown() throws Exception {
        show("");
        JsonNode verdict = browser.evaluate("""
                const {judge} = await import("/page/verdict.js");
                const member = {name: "n1", voter: true, reachable: true, trouble: [], behind: 0};
                return judge({node: "n1", leader: "", members: [member], ready: true});
                """);
        assertThat(verdict.path("level").asText()).isEqualTo("warning");
        assertThat(verdict.path("headline").asText()).endsWith("saving offsets pauses while another node takes over");
        assertThat(verdict.path("summary").asText()).isEqualTo("The Tidemark node is responding.");
    }

    @Test
    void offsetSumsFollowSamplesEventsAndPauses() throws Exception {
        show("");
        JsonNode sums = browser.evaluate("""
                const {offsetSums} = await import("/page/traffic.js");
                const at = (queueId, fields) => ({broker: "", topic: "orders", queueId, ...fields});
                const start = [at(0, {offset: 100}), at(1, {offset: 1000})];
                const samples = [
                    at(1, {offset: 1010, revision: 9, timeMillis: 40}),
                    at(0, {offset: 150, revision: 3, timeMillis: 20}),
                ];
                const events = [
                    {revision: 12, timeMillis: 50, changes: [at(1, {before: 1020, after: -1})]},
                    {revision: 5, timeMillis: 30, changes: [at(0, {before: 160, after: 7})]},
                    {revision: 1, timeMillis: 5, changes: [at(0, {before: 900, after: 90})]},
                ];
                return offsetSums({from: 10, loadedMillis: 85, start, samples}, 10, events);
                """);
        assertThat(sums).hasToString("[[20,1150,2],[40,1017,2],[60,7,1],[70,7,1]]");
    }

    @Test
    void ratesCountNeitherResetsNorNewPositionsAsTraffic() throws Exception {
        show("");
        JsonNode rates = browser.evaluate("""
                const {messageRates} = await import("/page/traffic.js");
                const last = (sum, positions, lags, jumps = []) =>
                    messageRates([[0, 1000, 2], [60000, sum, positions]], lags, jumps, 54000)[1].slice(1).join();
                const growing = [[0, 0], [120000, 600]];
                return [last(1600, 2, growing), last(1000, 2, growing), last(1600, 2, [[0, 600], [60000, 0]]),
                    last(1600, 2, []), last(9000, 2, growing, [30000]), last(9000, 3, growing), last(7, 2, growing)];
                """);
        assertThat(rates)
                .extracting(JsonNode::asText)
                .as("out,in when lagging, stalled, draining, without lag, skipped, grown and rewound")
                .containsExactly("10,15", "0,5", "10,0", "10,", ",", ",", ",");
    }

    @Test
    void pollingContinuesAfterAnError() throws Exception {
        show("");
        JsonNode looks = browser.evaluate("""
                const {repeat} = await import("/page/repeat.js");
                return await new Promise((resolve) => {
                    let looks = 0;
                    const end = repeat(async () => {
                        if (++looks === 1) {
                            throw new Error("a fault");
                        }
                        end();
                        resolve(looks);
                    }, () => 1);
                });
                """);
        assertThat(looks.asInt()).isEqualTo(2);
    }

    @Test
    void percentileCoversTheCommitsBetweenTwoPolls() throws Exception {
        show("");
        JsonNode seconds = browser.evaluate("""
                const {commitSeconds} = await import("/page/activity.js");
                const look = (...counts) => ({commitSeconds: {count: counts.at(-1),
                    buckets: [{le: 0.001, count: counts[0]}, {le: 0.002, count: counts[1]}, {le: 0.004, count: counts[2]}]}});
                return [commitSeconds(0.99, look(900, 900, 900), look(900, 950, 1000)),
                    commitSeconds(0.99, look(900, 900, 900), look(900, 900, 900))];
                """);
        assertThat(seconds.get(0).asDouble()).isBetween(0.003, 0.004);
        assertThat(seconds.get(1).isNull()).isTrue();
    }
}
