package io.tidemark.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.core.offset.Claimant;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.TableSummary;
import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.TableChange;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.Browser;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.server.settings.HttpSettings;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The web page in a browser, with one store in this process behind it. */
class WebPageTest {

    static Browser browser;

    final Map<String, HttpResource> resources = new HashMap<>(PageResources.all());
    ServedStore served;
    HttpListener listener;

    @BeforeAll
    static void open() throws Exception {
        Browser.assumeInstalled();
        browser = Browser.open();
    }

    @AfterAll
    static void end() throws Exception {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void listen() throws Exception {
        served = ServedStore.withDefaults();
        served.store.statusIs(new StoreStatus(
                "n1",
                "c0ffee",
                StoreStatus.Role.LEADER,
                "n1",
                "127.0.0.1:10911",
                4,
                TableSummary.EMPTY,
                List.of(new StoreStatus.Member("n1", "127.0.0.1:10912", true, "127.0.0.1:10911")),
                List.of()));
        resources.putAll(ApiResources.of(served.store, served.listener.localRequests(), List.of()));
        resources.put("/health/ready", (request, reply) -> reply.json(200, Map.of("ready", true)));
        resources.put(
                "/api/v1/activity",
                (request, reply) -> reply.json(
                        200,
                        Map.of(
                                "timeMillis",
                                System.currentTimeMillis(),
                                "changedPositions",
                                0,
                                "commitSeconds",
                                Map.of("count", 0, "buckets", List.of()))));
        listener = HttpListener.start(new HttpSettings("127.0.0.1", 0, Optional.empty()), resources, new Troubles());
    }

    @AfterEach
    void close() throws Exception {
        listener.close();
        served.close();
    }

    private void show(String view) throws IOException {
        // A page that differs only behind the '#' would not be loaded anew.
        browser.show(URI.create("about:blank"));
        browser.show(URI.create("http://127.0.0.1:" + listener.address().getPort() + "/" + view));
    }

    private void commit(CommitOffsetsBody.Builder batch) throws Exception {
        assertThat(served.connect().call(served.commitBatch(batch)).code()).isZero();
    }

    @Test
    void aGroupIsFoundAndOpenedByTheKeyboardAlone() throws Exception {
        CommitOffsetsBody.Builder batch = CommitOffsetsBody.builder().add("", "orders", "the-billing", 3, 1_000);
        for (int i = 0; i < 200; i++) {
            batch.add("", "orders", "group-" + i, 0, 1);
        }
        commit(batch);

        show("");
        browser.awaitText("#groups", "Next page");
        assertThat(browser.evaluate("return document.querySelectorAll('#groups tbody tr').length")
                        .asInt())
                .isEqualTo(50);
        browser.type("/BILL");
        browser.awaitText("#groups tbody", "the-billing"); // it was not on the first page
        assertThat(browser.evaluate("return location.hash").asText()).isEqualTo("#search=BILL");
        browser.type("\uE004\uE007"); // Tab, Enter
        browser.awaitText("#group", "1,000");

        commit(CommitOffsetsBody.builder().add("", "orders", "the-billing", 3, 900));
        browser.awaitText("#group tbody", "went back by 100");
        browser.awaitText("#group .choices", "Moved backwards 1");
    }

    @Test
    void oneOfAHundredThousandGroupsIsFoundByAPartOfItsName() throws Exception {
        for (int i = 0; i < 100; i++) {
            CommitOffsetsBody.Builder batch = CommitOffsetsBody.builder();
            for (int j = 0; j < 1_000; j++) {
                batch.add("", "orders", "group-%05d".formatted(1_000 * i + j), 0, 1);
            }
            commit(batch);
        }

        show("");
        browser.awaitText("#groups", "Next page");
        browser.type("/77777");
        browser.awaitText("#groups tbody", "group-77777");
    }

    @Test
    void onAPhoneInDarkColoursThePageAndItsChartsFitTheScreen() throws Exception {
        commit(CommitOffsetsBody.builder().add("", "orders", "billing", 3, 1_000));
        String red = "return parseInt(getComputedStyle(document.body).color.match(/[0-9]+/)[0])";
        browser.emulate(375, "dark");
        try {
            show("#group=billing");
            browser.awaitText("#group", "1,000");
            assertThat(browser.evaluate("return document.querySelectorAll('.chart canvas').length")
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
        show("");
        browser.awaitText("#brokers", "tidemark cluster upgrade");
        assertThat(browser.text("#brokers")).doesNotContain("Epoch");

        served.store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.CLAIMS));
        served.store.changeAndWait(TableChange.claim("", 0, new Claimant(3, "<b>host</b>:10911", 1, true)));

        browser.awaitText("#brokers tbody", "<b>host</b>:10911 slave acting as master");
        assertThat(browser.text("#brokers td")).isEqualTo("broker-a");
    }

    @Test
    void brokersThatNeedAttentionComeFirstAndAreInTheHealthSummary() throws Exception {
        BrokerListBody list = new BrokerListBody(
                true,
                List.of(
                        new Broker("broker-a", true, true, "10.0.0.7:10911", 3, false, 41, 12, 0, 0),
                        new Broker("broker-b", false, true, "10.0.0.8:10911", 1, false, 42, 12, 4, 0),
                        new Broker("broker-c", false, false, "10.0.0.9:10911", 0, false, 43, 90_000, 0, 2)));
        resources.put("/api/v1/brokers", (request, reply) -> reply.json(200, list));
        listener.close();
        listener = HttpListener.start(new HttpSettings("127.0.0.1", 0, Optional.empty()), resources, new Troubles());

        show("");

        browser.awaitText("#headline", "needs attention");
        assertThat(browser.text("#findings")).contains("broker-c is detached", "rejects positions of broker-b");
        assertThat(browser.text("#brokers .message")).isEqualTo("2 of 3 attached.");
        assertThat(browser.text("#brokers tbody").lines())
                .containsExactly(
                        "broker-c\tDetached\t10.0.0.9:10911\t0\t90 s\t0\t2",
                        "broker-b\tAttached\t10.0.0.8:10911\t1\t0 s\t4\t0",
                        "broker-a\tAttached\t10.0.0.7:10911\t3\t0 s\t0\t0");
    }

    @Test
    void anEmptyTableIsSaid() throws Exception {
        show("");
        browser.awaitText("#groups", "No group has committed an offset yet.");
    }

    @Test
    void whatALinkNamesIsShownAsTextAndNeverAsHtml() throws Exception {
        show("#search=%3Cb%3Ebilling");
        browser.awaitText("#groups", "No group has “<b>billing” in its name.");
        show("#group=%3Cb%3Ebilling");
        browser.awaitText("#group-title", "<b>billing");
        browser.awaitText("#group .message", "cannot be loaded");
    }

    @Test
    void aNodeThatFallsSilentIsNamedUntilItAnswersAgain() throws Exception {
        show("");
        browser.awaitText("#headline", "The cluster is healthy");
        int port = listener.address().getPort();
        listener.close();
        browser.awaitText("#headline", "n1 is not responding");
        listener = HttpListener.start(new HttpSettings("127.0.0.1", port, Optional.empty()), resources, new Troubles());
        browser.awaitText("#headline", "The cluster is healthy");
    }

    @Test
    void anElectionIsSaid() throws Exception {
        show("");
        JsonNode verdict = browser.evaluate("""
                const {judge} = await import("/page/verdict.js");
                const member = {name: "n1", voter: true, reachable: true, trouble: [], behind: 0};
                return judge({node: "n1", leader: "", members: [member]}, {ready: true});
                """);
        assertThat(verdict.path("level").asText()).isEqualTo("warning");
        assertThat(verdict.path("headline").asText()).isEqualTo("A leader is being elected");
        assertThat(verdict.path("summary").asText()).isEqualTo("1 of 1 members are responding.");
    }

    @Test
    void aPositionIsStalledWhenOthersOfItsTopicHaveMovedOnForAWhile() throws Exception {
        show("");
        JsonNode states = browser.evaluate("""
                const {Movement} = await import("/page/movement.js");
                const at = (topic, queueId, offset) => ({broker: "", topic, queueId, offset, held: false});
                const movement = new Movement();
                const look = (offset, now) =>
                    movement.look([at("a", 0, offset), at("a", 1, 5), at("b", 0, 5)], now).map((position) => position.state);
                return [look(5, 0), look(6, 10_000), look(7, 30_000), look(8, 40_000)].map((looked) => looked.join());
                """);
        assertThat(states)
                .extracting(JsonNode::asText)
                .containsExactly(
                        "watching,watching,watching",
                        "moving,watching,watching",
                        "moving,watching,still",
                        "moving,stalled,still");
    }

    @Test
    void whatMovedWhileNobodyLookedIsNotSaidToHaveMovedJustNow() throws Exception {
        show("");
        JsonNode looked = browser.evaluate("""
                const {Movement} = await import("/page/movement.js");
                const at = (offset, movedMillis) =>
                    [{broker: "", topic: "a", queueId: 0, offset, held: false, movedMillis}];
                const movement = new Movement();
                movement.look(at(5, 1_000), 10_000, 10_000);
                return movement.look(at(6, 12_000), 610_000, 610_000)[0];
                """);
        assertThat(looked.get("stillMillis").asInt()).isEqualTo(598_000);
        assertThat(looked.get("state").asText()).isEqualTo("still");
    }

    @Test
    void aPositionHasStoodStillForAsLongAsItsTopic() throws Exception {
        show("");
        JsonNode positions = browser.evaluate("""
                const {Movement} = await import("/page/movement.js");
                const at = (topic, movedMillis) => ({broker: "", topic, queueId: 0, offset: 5, held: false, movedMillis});
                return new Movement().look([at("a", 40_000), at("b", 95_000), at("c", 0)], 7, 100_000);
                """);
        assertThat(positions.findValuesAsText("state")).containsExactly("still", "watching", "watching");
        assertThat(positions.findValuesAsText("stillMillis")).containsExactly("60000", "5000", "0");
    }

    @Test
    void itIsToldForHowLongNobodyHasCommittedToATopic() throws Exception {
        show("");
        JsonNode positions = browser.evaluate("""
                const {Movement} = await import("/page/movement.js");
                const at = (topic, committedMillis) =>
                    ({broker: "", topic, queueId: 0, offset: 5, held: false, movedMillis: 1, committedMillis});
                return new Movement().look([at("a", 40_000), at("b", 0)], 7, 100_000);
                """);
        assertThat(positions.findValuesAsText("silentMillis")).containsExactly("60000", "0");
    }

    @Test
    void aFaultOfOneLookEndsNoLoop() throws Exception {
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
    void thePercentileIsOfTheCommitsBetweenTwoLooks() throws Exception {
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
