package io.tidemark.server.http;

import static io.tidemark.server.http.PageResponses.NOW;
import static io.tidemark.server.http.PageResponses.history;
import static io.tidemark.server.http.PageResponses.lastPage;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.BookmarkListBody.Bookmark;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.EventsBody.Change;
import io.tidemark.core.protocol.EventsBody.Event;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Users' text on the page and in its commands. */
@Tag("slow")
class PageTextTest extends PageInBrowser {

    private static final String CONTROLS = "a\u202eb\u2067c\u001b\n";
    private static final String ESCAPED = "a\\u202eb\\u2067c\\u001b\\n";

    @Test
    void controlsInEventsBookmarksAndErrorsAreEscaped() throws Exception {
        List<Change> changes = List.of(new Change("", "orders", "g", 0, 5, 1));
        page.respond(Map.of(
                "/api/v1/history/",
                history(new Event(9, NOW, "RESET", CONTROLS, CONTROLS, CONTROLS, 0, 0, 1, changes)),
                "/api/v1/bookmarks",
                lastPage(Map.of("bookmarks", List.of(new Bookmark("b", "", 5, NOW, CONTROLS, CONTROLS, 2))))));
        page.reject("/api/v1/lag/", 400, CONTROLS);

        show("#group=g%E2%80%AE");

        browser.awaitText("#group-message", "cannot be loaded");
        browser.awaitText("#bookmarks", "--to-bookmark");
        assertThat(browser.text("#group-message")).endsWith(ESCAPED);
        assertThat(browser.text("#events td:nth-child(4)")).isEqualTo(ESCAPED);
        assertNoControls();
    }

    @Test
    void controlsInNoticesOwnersAndSearchTermsAreEscaped() throws Exception {
        Broker broker = new Broker("broker-a", true, true, CONTROLS, 3, false, 41, 12, 0, 0);
        page.respond(Map.of("/api/v1/report", PageResponses.reportOnClaims(broker.withNotice(CONTROLS, CONTROLS, 0))));

        show("#view=brokers");
        browser.awaitText("#fixes tbody", "broker-a");
        assertNoControls();

        show("#search=g%E2%80%AE");

        browser.awaitText("#groups .message", "No group has");
        assertThat(browser.text("#groups .message")).contains("“g\\u202e”");
        assertNoControls();
    }

    @Test
    void shellReadsEachWordOfACommandUnchanged() throws Exception {
        List<String> words =
                List.of("a|b", "it's $(id) `id` !x", "two  spaces", "", "~", "=ls", "订单", CONTROLS + "'\\0");
        show("");

        String command = browser.evaluate("""
                        const {shell} = await import("/page/text.js");
                        const words = arguments[0];
                        return words.map((word) => shell`${word}`).join(" ");
                        """, words).asText();

        assertThat(command).doesNotContainPattern("\\p{C}");
        Process bash = new ProcessBuilder("bash").start();
        try (var input = bash.getOutputStream()) {
            input.write(("printf '%s\\0' " + command).getBytes(UTF_8));
        }
        assertThat(new String(bash.getInputStream().readAllBytes(), UTF_8)).isEqualTo(String.join("\0", words) + "\0");
    }

    private static void assertNoControls() throws Exception {
        String all = browser.evaluate("""
                        const inputs = [...document.querySelectorAll("input")].map((input) => input.value);
                        return document.documentElement.outerHTML.replace(/ data-key="[^"]*"/g, "") + inputs;
                        """).asText();
        assertThat(all).doesNotContain("\u202e", "\u2067", "\u001b");
    }
}
