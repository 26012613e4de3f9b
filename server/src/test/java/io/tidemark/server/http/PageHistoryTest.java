package io.tidemark.server.http;

import static io.tidemark.server.http.PageResponses.NOW;
import static io.tidemark.server.http.PageResponses.brokerHistory;
import static io.tidemark.server.http.PageResponses.history;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.core.protocol.EventsBody.Change;
import io.tidemark.core.protocol.EventsBody.Event;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The changes of all groups, and deleted groups. */
@Tag("slow")
class PageHistoryTest extends PageInBrowser {

    @Test
    void operationOnSeveralGroupsIsOneChangeWithOneUndo() throws Exception {
        page.respond(Map.of(
                "/api/v1/history",
                history(
                        new Event(9, NOW, "RESET", "", "10.0.0.9", "", 0, 0, 1, changes("mail", 1_301)),
                        new Event(8, NOW, "RESET", "ops", "10.0.0.7", "replay", 77, 0, 3, changes("audit", 1)),
                        new Event(8, NOW, "RESET", "ops", "10.0.0.7", "replay", 77, 0, 3, changes("billing", 1)))));

        show("#view=changes");

        browser.awaitText("#changes tbody", "tidemark undo 8");
        assertThat(browser.text("#changes tbody")).containsOnlyOnce("tidemark undo 8");
        assertThat(browser.text("#changes tr[data-key='9']"))
                .contains("Reset", "5 → 1,301", "no account", "from 10.0.0.9", "tidemark undo 9");
        assertThat(attribute("#changes tr[data-key='9'] a", "href")).isEqualTo("#group=mail");
        assertThat(browser.text("#changes tr[data-key='8']"))
                .contains("2 offsets moved back by 8 messages", "also 1 queue of other groups", "audit, billing");
    }

    @Test
    void searchAndGroupViewShowTimeAndAuthorOfADeletion() throws Exception {
        ObjectNode deletion =
                history(new Event(9, NOW, "DELETE", "ops", "10.0.0.7", "retired", 0, 0, 1, changes("billing", -1)));
        page.respond(Map.of("/api/v1/history", deletion, "/api/v1/history/", deletion));

        show("#search=bill");

        browser.awaitText("#deleted tbody", "billing");
        assertThat(browser.text("#deleted tbody")).contains("Jan 1", "ops", "10.0.0.7", "retired", "tidemark undo 9");

        click("#deleted tbody a");

        browser.awaitText("#steps", "This group was deleted");
        assertThat(browser.text("#steps")).contains("on Jan 1", "by ops from 10.0.0.7", "“retired”", "tidemark undo 9");
        assertThat(browser.text("#group-message")).isEmpty();
    }

    @Test
    void failoverIsOnePlainRow() throws Exception {
        page.respond(Map.of(
                "/api/v1/history",
                brokerHistory(
                        "survivors: saved 5 messages (master=h2:1 skips=5 mode=full)",
                        "takeover: resumed (event=promotion from=h1:1 to=h2:1 avoided=24 outcome=protected)",
                        "claim: h2:1 is the master in epoch 2",
                        "observed: tidemarkMode=full would have saved 0 repeated messages (consumed=0 delayed=0 log=sa...",
                        "claim: h1:1 is the master in epoch 1")));

        show("#view=changes");

        browser.awaitText(
                "#changes tbody tr",
                "broker-a failed over from h1:1 to h2:1; Tidemark avoided 24 repeated messages and 5 skipped messages");
        assertThat(keys("#changes")).containsExactly("4", "1");
        assertThat(browser.text("#changes tbody"))
                .contains("broker-a attached")
                .doesNotContain("Claim", "event=", "consumed=", "skips=");
    }

    @Test
    void lostResetHasItsOwnTitle() throws Exception {
        String reason = "reset lost: the consumer kept its own offset";
        page.respond(Map.of(
                "/api/v1/history", history(new Event(9, NOW, "REWIND", "", "", reason, 0, 0, 1, changes("mail", 95)))));

        show("#view=changes");

        browser.awaitText("#changes tbody", "Reset lost");
    }

    private static List<Change> changes(String group, long after) {
        return List.of(new Change("", "orders", group, 0, 5, after));
    }
}
