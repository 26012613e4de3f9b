package io.tidemark.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.CommitOffsetsBody;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The page behind a reverse proxy. */
@Tag("slow")
class PageProxyTest extends PageInBrowser {

    private static final String WELL = "#verdict[data-level=well] #headline";

    @ParameterizedTest
    @ValueSource(strings = {"/", ""})
    void sharedLinkWorksBelowAPrefix(String slash) throws Exception {
        page.commit(CommitOffsetsBody.builder().add("", "orders", "a|b%", 3, 4_711));
        try (PrefixProxy proxy = new PrefixProxy(page)) {
            browser.show(proxy.address(slash + "#group=a%7Cb%25"));

            browser.awaitText("#positions", "4,711");
            browser.awaitText("#seen-by", "n1");
            assertThat(browser.evaluate("return performance.getEntriesByType('resource').map(({name}) => name)"))
                    .allMatch(url -> url.asText().startsWith(proxy.address("/").toString()));

            click("#views [href='#view=manual']");
            browser.awaitText("#manual", "Tidemark manual");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/#view=groups", "/#view=cluster", "/#view=manual"})
    void troubleshootingIsOneClickAwayBelowAPrefix(String view) throws Exception {
        try (PrefixProxy proxy = new PrefixProxy(page)) {
            browser.show(proxy.address(view));
            browser.awaitText("#seen-by", "n1");
            assertThat(browser.evaluate("""
                            const link = document.getElementById("troubleshooting");
                            return link.checkVisibility() && link.getBoundingClientRect().bottom < innerHeight;
                            """).asBoolean()).isTrue();

            click("#troubleshooting");
            browser.awaitText("#manual", "Messages were repeated");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "502, <h1>Bad Gateway</h1>, HTTP 502",
        "504, <h1>Gateway Time-out</h1>, HTTP 504",
        "503, '{\"message\":\"no upstream\"}', HTTP 503",
        "502, '{\"error\":\"Bad Gateway\"}', HTTP 502",
        "404, <h1>Not Found</h1>, HTTP 404",
        "403, <h1>Forbidden</h1>, HTTP 403",
        "302, <h1>Found</h1>, log in",
        "200, <form>Password</form>, log in"
    })
    void proxysOwnResponseIsNeitherDataNorANodesFault(int status, String body, String expected) throws Exception {
        page.commit(CommitOffsetsBody.builder().add("", "orders", "billing", 3, 4_711));
        try (PrefixProxy proxy = new PrefixProxy(page)) {
            browser.show(proxy.address("/#group=billing"));
            browser.awaitText("#positions", "4,711");

            proxy.intercept(path -> true, status, body);

            browser.awaitText("#group-message", expected);
            browser.awaitText("#headline", "proxy");
            assertThat(browser.text("body")).contains("4,711").doesNotContain("JSON", "n1 is not", "This account");

            proxy.forwardAll();
            browser.awaitText(WELL, "Consumers");
        }
    }

    @Test
    void rejectionOfOnlyTheApiDoesNotReloadThePageForEver() throws Exception {
        try (PrefixProxy proxy = new PrefixProxy(page)) {
            proxy.intercept(path -> path.contains("/api/"), 401, "<h1>Unauthorized</h1>");
            browser.show(proxy.address("/"));
            browser.awaitText("#verdict", "log in");
        }
    }

    @Test
    void oneDeadNodeBehindTheProxyIsNoOutage() throws Exception {
        try (PrefixProxy proxy = new PrefixProxy(page)) {
            browser.show(proxy.address("/"));
            browser.awaitText(WELL, "Consumers");
            browser.evaluate("""
                    window.levels = new Set();
                    const verdict = document.getElementById("verdict");
                    new MutationObserver(() => levels.add(verdict.dataset.level)).observe(verdict, {attributes: true});
                    """);
            AtomicInteger polls = new AtomicInteger();

            proxy.intercept(path -> path.endsWith("/cluster") && polls.incrementAndGet() % 2 == 0, 502, "<h1>502</h1>");

            Awaitility.await().until(() -> polls.get() > 6);
            assertThat(browser.evaluate("return [...levels]")).hasToString("[\"well\"]");
        }
    }

    @Test
    void countersOfDifferentNodesAreNotSubtracted() throws Exception {
        try (ServedPage other = new ServedPage();
                PrefixProxy proxy = new PrefixProxy(page, other)) {
            // Both count 100 offsets per second, but n2 has run for longer.
            AtomicInteger polls = new AtomicInteger();
            HttpResource activity = (request, reply) -> {
                long now = System.currentTimeMillis() / 10;
                boolean first = polls.incrementAndGet() % 2 == 0;
                reply.json(
                        200,
                        Map.of(
                                "node",
                                first ? "n1" : "n2",
                                "timeMillis",
                                10 * now,
                                "changedPositions",
                                now + (first ? 0 : 1_000_000),
                                "commitSeconds",
                                Map.of("count", 0, "buckets", List.of())));
            };
            page.serve("/api/v1/activity", activity);
            other.serve("/api/v1/activity", activity);
            browser.show(proxy.address("/#view=cluster"));
            browser.awaitText("#p99-note", "n1, n2");

            Set<String> rates = new HashSet<>();
            Awaitility.await().until(() -> {
                rates.add(browser.text("#rate-value"));
                return polls.get() > 7;
            });
            assertThat(rates).contains("100").isSubsetOf("100", "–");
        }
    }

    @Test
    void readinessOfAnotherNodeIsNotBlamedOnThisOne() throws Exception {
        page.serve("/health/ready", (request, reply) -> reply.json(503, Map.of("ready", false, "why", "n2 stops")));
        show("");
        browser.awaitText(WELL, "Consumers");
    }
}
