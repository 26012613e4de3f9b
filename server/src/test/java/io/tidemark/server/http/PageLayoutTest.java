package io.tidemark.server.http;

import static io.tidemark.core.protocol.lag.GroupStatus.STALLED;
import static io.tidemark.server.http.PageResponses.NOW;
import static io.tidemark.server.http.PageResponses.description;
import static io.tidemark.server.http.PageResponses.group;
import static io.tidemark.server.http.PageResponses.history;
import static io.tidemark.server.http.PageResponses.listing;
import static io.tidemark.server.http.PageResponses.position;
import static io.tidemark.server.http.PageResponses.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.core.protocol.EventsBody.Change;
import io.tidemark.core.protocol.EventsBody.Event;
import io.tidemark.core.protocol.verdict.Uncovered;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Long tables with long names and large numbers, on screens of all widths. */
@Tag("slow")
class PageLayoutTest extends PageInBrowser {

    private static final String NAME = "a_long_name_".repeat(10);
    private static final long LARGE = 123_456_789_012L;

    @BeforeEach
    void fillTables() throws Exception {
        ObjectNode group = group(NAME, STALLED)
                .put("lag", LARGE)
                .put("consumers", 12)
                .put("expired", 123_456)
                .put("deadLetters", 1_234_567)
                .put("deadLettersPerMinute", 12_345);
        List<ObjectNode> positions = IntStream.range(0, 30)
                .mapToObj(queueId -> position(NAME, queueId, STALLED)
                        .put("client", NAME)
                        .put("clientAddress", "10.100.100.100:41000")
                        .put("offset", LARGE)
                        .put("queueEnd", 2 * LARGE)
                        .put("lag", LARGE))
                .toList();

        Change change = new Change("", NAME, NAME, 0, LARGE, 0);
        ObjectNode history = history(new Event(9, NOW, "RESET", NAME, "10.0.0.7", NAME, 0, 0, 1, List.of(change)));
        page.respond(Map.of(
                "/api/v1/lag",
                listing(group),
                "/api/v1/lag/",
                description(group, positions),
                "/api/v1/history/",
                history,
                "/api/v1/history",
                history,
                "/api/v1/report",
                PageResponses.report(
                        List.of("takeover: " + NAME + " (event=promotion from=" + NAME + " outcome=kept)"),
                        PageResponses.withStake(verdict(NAME, "UNPROTECTED", NAME), 123_456_789, NAME)
                                .put("repeatsWithout", LARGE)
                                .putPOJO(
                                        "uncovered",
                                        List.of(new Uncovered(
                                                "late-commits", NAME, NAME, List.of(), List.of(NAME), 2, LARGE))))));
    }

    @AfterEach
    void restoreWidth() throws Exception {
        browser.emulate(0, "light");
    }

    @ParameterizedTest
    @CsvSource({
        "'', #overview-groups tbody",
        "'', #overview-brokers tbody",
        "#view=report, #report-fixes tbody",
        "#view=groups, #groups tbody",
        "#group=g, #positions tbody",
        "#group=g, #events tbody",
        "#view=changes, #changes tbody",
        "#search=a, #deleted tbody",
        "#view=brokers, #fixes tbody",
        "#view=brokers, #takeovers tbody"
    })
    void nothingIsCutOffAtAnyWidth(String view, String table) throws Exception {
        show(view);
        browser.awaitText(table, NAME);

        for (int width : List.of(320, 375, 740, 1_000, 1_400)) {
            browser.emulate(width, "light");
            assertThat(browser.evaluate("""
                            const scrolls = (element) => getComputedStyle(element).overflowY === "auto"
                                && element.scrollHeight > element.clientHeight;
                            return [...document.querySelectorAll("html, div:has(> table), table, td, .figure")]
                                .filter((element) => scrolls(element) || element.scrollWidth > element.clientWidth + 1)
                                .map((element) => `${element.tagName} ${element.dataset.title ?? element.className}`);
                            """)).as("cut off at %d px", width).isEmpty();
        }
    }

    @Test
    void longTableShowsHowManyRowsAreFolded() throws Exception {
        show("#group=g");

        browser.awaitText("#positions", "Show 20 more");
        assertThat(visibleRows("#positions")).isEqualTo(10);
        click("#positions .unfold");
        assertThat(visibleRows("#positions")).isEqualTo(30);
        assertThat(browser.text("#positions .unfold")).isEqualTo("Show fewer");
    }

    @Test
    void firstGroupIsNearTheTopOnAPhone() throws Exception {
        browser.emulate(375, "light");
        show("#view=groups");

        browser.awaitText("#groups tbody", NAME);
        browser.awaitText("#headline", "consume");
        assertThat(browser.evaluate("return document.querySelector('#groups tbody tr').getBoundingClientRect().top")
                        .asInt())
                .isLessThan(280);
        assertThat(browser.text("#groups .filters")).doesNotContain("Topic");
        click("#more-filters");
        assertThat(browser.text("#groups .filters")).contains("Topic");
    }

    private static int visibleRows(String section) throws Exception {
        return browser.evaluate(
                        "return [...document.querySelectorAll(arguments[0])].filter((row) => row.checkVisibility()).length",
                        section + " tbody tr")
                .asInt();
    }
}
