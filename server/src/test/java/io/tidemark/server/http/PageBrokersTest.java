package io.tidemark.server.http;

import static io.tidemark.server.http.PageResponses.notCovered;
import static io.tidemark.server.http.PageResponses.observer;
import static io.tidemark.server.http.PageResponses.verdict;
import static io.tidemark.server.http.PageResponses.verdicts;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.core.protocol.verdict.Uncovered;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Brokers' verdicts and takeovers, in their view and in the health summary. */
@Tag("slow")
class PageBrokersTest extends PageInBrowser {

    private static final String VERDICTS = "/api/v1/report";

    @Test
    void bannerLeadsToTheCauseRemedyAndMembers() throws Exception {
        ObjectNode bad = verdict("c", "UNPROTECTED", "<b>It\u202e lags.</b>");
        bad.putArray("skippedGroups").add("<b>g</b>");
        page.respond(
                Map.of(VERDICTS, verdicts(verdict("a", "PROTECTED", ""), verdict("b", "UNKNOWN", "Silent."), bad)));

        show("");

        browser.awaitText("#headline", "Consumers' offsets are not protected in a failover of c");
        assertThat(browser.text("#summary")).startsWith("c is unprotected, the state of b is unknown, a is protected.");
        assertThat(browser.text("#verdict-brokers").lines()).containsExactly("3 things to fix now");
        click("#verdict-brokers a");
        browser.awaitText("#fixes", "<b>It\\u202e lags.</b>");
        assertThat(keys("#protection")).containsExactly("c", "b", "a");
        assertThat(browser.text("#brokers")).as("only the report has estimates").doesNotContain("1,200");
        assertThat(browser.text("#fixes")).containsSubsequence("lags", "Fix it.", "Silent.", "<b>g</b>");
        assertThat(browser.text("#replicas tbody").strip())
                .isEqualTo("10.0.0.8:10911\tSlave\tFull\t0.4.0\t5.5.0\t120 ms\tUnprotected");

        click("#protection [data-key=b] a");
        browser.awaitText("#broker-status", "Unknown");
    }

    @Test
    void exceptionsStandBesideTheVerdictAndTheFigureButRaiseNoAlarm() throws Exception {
        ObjectNode partly = verdict("a", "PROTECTED", "").put("remedy", "");
        partly.putArray("uncovered")
                .addPOJO(new Uncovered("late-commits", "Late.", "Commit.", List.of("m:1"), List.of("<b>g</b>"), 3, 550))
                .addPOJO(new Uncovered("pop-records", "POP.", "Unset.", List.of("m:1"), List.of(), 0, -1));
        page.respond(Map.of(VERDICTS, verdicts(partly, verdict("b", "PROTECTED", ""))));

        show("#view=brokers");

        browser.awaitText("#verdict[data-level=well] #headline", "offsets are protected in a failover");
        browser.awaitText("#broker-status", "Protected with 2 things to fix");
        assertThat(browser.text("#protection [data-key=a]")).contains("with 2 things to fix");
        assertThat(browser.text("#protection [data-key=b]")).doesNotContain("to fix");
        assertThat(browser.text("#broker-facts")).doesNotContain("with it");
        assertThat(browser.text("#fixes"))
                .containsSubsequence("Late. 3 groups: <b>g</b> and 2 more.", "Commit.", "POP. On m:1.", "Unset.");
    }

    @Test
    void brokerWithoutThePluginIsAnAlarmExceptInAPilot() throws Exception {
        page.respond(Map.of(VERDICTS, verdicts(observer("a"), notCovered("b").put("observing", true))));

        show("#view=brokers");

        browser.awaitText("#broker-status", "Not covered");
        browser.awaitText("#verdict[data-level=well] #headline", "Consumers run as without Tidemark");
        assertThat(browser.text("#protection [data-key=a]")).contains("Observing");
        assertThat(browser.text("#protection [data-key=b]")).doesNotContain("Observing");

        page.respond(Map.of(VERDICTS, verdicts(verdict("a", "PROTECTED", ""), notCovered("b"))));
        browser.awaitText("#verdict-brokers", "1 thing to fix");
        click("#views [href='#view=groups']");
        browser.awaitText("#groups", "b has no plug-in");
    }

    @Test
    void onlyTheCurrentMasterIsShownAsMaster() throws Exception {
        ObjectNode broker = verdict("a", "UNPROTECTED", "No slave.");
        ObjectNode current = ((ObjectNode) broker.get("members").get(0)).put("role", "master");
        broker.withArrayProperty("members")
                .add(current.deepCopy().put("address", "10.0.0.7:10911").put("state", "vanished"));
        page.respond(Map.of(VERDICTS, verdicts(broker)));

        show("#view=brokers");

        browser.awaitText("#replicas tbody", "10.0.0.7:10911\tFormer master");
        assertThat(browser.text("#replicas tbody")).contains("10.0.0.8:10911\tMaster");
    }

    @Test
    void noVerdictRemainsWhenTheBrokersCannotBeChecked() throws Exception {
        page.respond(Map.of(VERDICTS, verdicts(verdict("a", "PROTECTED", ""))));
        show("#view=brokers");
        browser.awaitText("#broker-status", "Protected");

        page.reject(VERDICTS, 503, "no leader");

        browser.awaitText("#protection", "no leader");
        browser.awaitText("#headline", "the brokers are not checked");
        assertThat(browser.text("#brokers")).doesNotContain("Protected");
    }

    @Test
    void listsFailoversButNoOtherEvents() throws Exception {
        page.respond(Map.of(
                VERDICTS,
                PageResponses.report(
                        List.of(
                                "takeover: resumed (event=promotion from=h1:1 to=h2:1 avoided=1609 outcome=protected)",
                                "claim: by h9:1",
                                "takeover: <b>Another log.</b> (event=restart from=h1:1 to=h1:1 avoided=0 outcome=kept)"),
                        verdict("a", "PROTECTED", ""))));
        show("#view=brokers");
        browser.awaitText(
                "#takeovers tbody", "failed over from h1:1 to h2:1; Tidemark avoided 1,609 repeated messages");
        assertThat(browser.text("#takeovers tbody"))
                .contains("restarted", "<b>Another log.</b>")
                .doesNotContain("h9:1", "event=");
    }
}
