package io.tidemark.server.http;

import static io.tidemark.server.http.PageResponses.verdict;
import static io.tidemark.server.http.PageResponses.verdicts;
import static io.tidemark.server.http.PageResponses.withStake;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.core.protocol.CommitOffsetsBody;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sorting and paging, with the keyboard. */
@Tag("slow")
class PageTablesTest extends PageInBrowser {

    private static final String ENTER = "\uE007";
    private static final String TAB = "\uE004";

    @Test
    void headingSortsBrokersInBothDirections() throws Exception {
        page.respond(Map.of(
                "/api/v1/report",
                verdicts(
                        withStake(verdict("a", "PROTECTED", ""), 90),
                        withStake(verdict("b", "UNPROTECTED", ""), 5),
                        withStake(verdict("c", "PROTECTED", ""), 1_000))));
        show("#view=report");
        browser.awaitText("#report-brokers", "Unprotected");
        assertThat(keys("#report-brokers")).containsExactly("b", "c", "a");

        focus("#report-brokers [data-sort=running] button");
        browser.type(TAB + ENTER);

        assertThat(keys("#report-brokers")).containsExactly("c", "a", "b");
        assertThat(attribute("#report-brokers [aria-sort]", "data-sort")).isEqualTo("restarted");
        assertThat(attribute("#report-brokers [aria-sort]", "aria-sort")).isEqualTo("descending");

        browser.type(" ");

        assertThat(keys("#report-brokers")).containsExactly("b", "a", "c");
        assertThat(attribute("#report-brokers [aria-sort]", "aria-sort")).isEqualTo("ascending");
    }

    @Test
    void headingAsksTheNodeToSortGroups() throws Exception {
        page.commit(CommitOffsetsBody.builder().add("", "orders", "audit", 0, 1).add("", "orders", "mail", 0, 1));
        show("#view=groups");
        browser.awaitText("#groups tbody", "audit");
        assertThat(browser.text("#groups [aria-sort=descending]")).isEqualTo("Status");

        focus("#groups [data-sort=name] button");
        browser.type(ENTER);

        browser.awaitText("#groups [aria-sort]", "Group");
        assertThat(attribute("#groups [aria-sort]", "aria-sort")).isEqualTo("ascending");
        assertThat(browser.evaluate("return location.hash").asText()).isEqualTo("#sort=name");
        assertThat(browser.text(":focus")).isEqualTo("Group");

        browser.type(ENTER);
        browser.awaitText("#groups tbody tr", "mail");
        assertThat(attribute("#groups [aria-sort]", "aria-sort")).isEqualTo("descending");
    }

    @Test
    void documentHoldsOnePageOfTwoThousandBrokers() throws Exception {
        List<String> names =
                IntStream.range(0, 2_000).mapToObj(i -> "broker-" + i).toList();

        page.respond(Map.of(
                "/api/v1/report",
                verdicts(names.stream()
                        .map(name -> verdict(name, "PROTECTED", ""))
                        .toArray(ObjectNode[]::new))));

        show("#view=brokers");

        browser.awaitText("#protection .pager", "1–10 of 2,000");

        assertThat(keys("#protection")).hasSize(10);

        focus("#protection .next");
        browser.type(ENTER + ENTER);
        assertThat(keys("#protection")).hasSize(10).startsWith("broker-20");

        focus("#protection .pager input");
        browser.type("1999");
        assertThat(keys("#protection")).containsExactly("broker-1999");

        click("#views [href='#view=report']");
        browser.awaitText("#report-brokers .pager", "1–10 of 2,000");
        click("#views a");
        browser.awaitText("#overview .figures", "2,000 of 2,000");
        assertThat(browser.evaluate("return document.querySelectorAll('tbody tr, li').length")
                        .asInt())
                .isLessThan(60);
    }

    private static void focus(String selector) throws Exception {
        browser.evaluate("document.querySelector(arguments[0]).focus()", selector);
    }
}
