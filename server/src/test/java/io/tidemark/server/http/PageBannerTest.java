package io.tidemark.server.http;

import static io.tidemark.core.protocol.lag.GroupStatus.OK;
import static io.tidemark.core.protocol.lag.GroupStatus.STALLED;
import static io.tidemark.core.protocol.lag.GroupStatus.STOPPED;
import static io.tidemark.server.http.PageResponses.group;
import static io.tidemark.server.http.PageResponses.listing;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the health summary says about groups. */
@Tag("slow")
class PageBannerTest extends PageInBrowser {

    @Test
    void bannerLinksToStalledAndStoppedGroupsUntilTheyRecover() throws Exception {
        page.respond(Map.of("/api/v1/lag", listing(group("a", STALLED), group("b", STALLED), group("c", STOPPED))));

        show("#view=cluster");

        browser.awaitText("#headline", "Group a and 2 others do not consume some messages");
        assertThat(attribute("#verdict", "data-level")).isEqualTo("warning");
        assertThat(browser.text("#verdict-groups").lines()).containsExactly("2 stalled groups", "1 stopped group");
        click("#verdict-groups a");
        browser.awaitText("#groups .choices [aria-current]", "Stalled 2");

        page.respond(Map.of("/api/v1/lag", listing(group("a", OK))));
        browser.awaitText("#headline", "offsets can be saved");
        assertThat(browser.text("#verdict-groups")).isEmpty();
    }

    @Test
    void bannerWarnsOfEachGroupThatTheNodeMarks() throws Exception {
        ObjectNode group = group("a", OK).put("needsAttention", true);
        group.putObject("causes").putArray("unsubscribed").add("refunds");
        page.respond(Map.of("/api/v1/lag", listing(group)));

        show("");

        browser.awaitText("#headline", "Consumer groups need attention");
        assertThat(browser.text("#verdict-groups")).isEqualTo("1 group with offsets in unsubscribed topics");
    }

    @Test
    void bannerIsNotGreenWhileTheGroupsCannotBeRead() throws Exception {
        page.reject("/api/v1/lag", 403, "no permission");

        show("#view=cluster");

        browser.awaitText("#summary", "may not list all groups");
        assertThat(browser.text("#headline"))
                .isEqualTo("The state of consumers is unknown: the groups are not checked");
        assertThat(attribute("#verdict", "data-level")).isEqualTo("unknown");
    }

    @Test
    void bannerLeadsWithTheBrokersAndAnAbandonedGroupIsNoWarning() throws Exception {
        page.respond(Map.of(
                "/api/v1/report",
                PageResponses.verdicts(PageResponses.verdict("a", "PROTECTED", "")),
                "/api/v1/lag",
                listing(group("old", STOPPED).put("needsAttention", false).put("expired", 5))));
        show("");
        browser.awaitText("#overview-groups", "old");
        browser.awaitText("#headline", "Consumers' offsets are protected in a failover");
        assertThat(attribute("#verdict", "data-level")).isEqualTo("well");
    }
}
