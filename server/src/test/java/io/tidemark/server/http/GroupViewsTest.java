package io.tidemark.server.http;

import static io.tidemark.server.http.PageResponses.NOW;
import static io.tidemark.server.http.PageResponses.lastPage;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.BookmarkListBody.Bookmark;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.EventsBody.Change;
import io.tidemark.core.protocol.EventsBody.Event;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagSeries;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The group views in a browser, with fixed responses for states that a node rarely has. */
@Tag("slow")
class GroupViewsTest extends PageInBrowser {

    @Test
    void linksWithAGroupNameAsCursorOrAPositionFilterWork() throws Exception {
        page.commit(CommitOffsetsBody.builder().add("", "orders", "audit", 0, 1).add("", "orders", "billing", 0, 1));

        show("#after=audit");
        browser.awaitText("#groups tbody", "billing");
        assertThat(browser.text("#groups tbody")).doesNotContain("audit");

        show("#group=billing&show=back&from=100&topics=a%40billing");
        browser.awaitText("#positions", "None.");
        assertThat(browser.text("#positions [aria-current]")).isEqualTo("Rewound 0");
    }

    @Test
    void filtersAndPagesAreInTheUrl() throws Exception {
        CommitOffsetsBody.Builder batch = CommitOffsetsBody.builder().add("", "wages", "payroll", 0, 1);
        for (int i = 100; i < 160; i++) {
            batch.add("", "orders", "group-" + i, 0, 1);
        }
        page.commit(batch);

        show("#view=groups");
        browser.awaitText("#groups", "Next page");
        browser.evaluate("document.querySelector('#groups .pages a').click()");
        browser.awaitText("#groups", "First page");
        assertThat(browser.text("#groups tbody")).contains("group-150").doesNotContain("group-149");

        browser.type("/\uE004wages"); // Tab leads to the topic
        browser.awaitText("#groups .choices", "All 1\n");
        assertThat(browser.text("#groups tbody")).startsWith("payroll");
        assertThat(browser.evaluate("return location.hash").asText()).isEqualTo("#topic=wages");
    }

    @Test
    void focusStaysOnItsGroupWhenTheOrderChanges() throws Exception {
        list(group("audit", GroupStatus.LAGGING, 0), group("billing", GroupStatus.OK, 0));
        show("#view=groups");
        browser.awaitText("#groups tbody", "billing");
        browser.type("/\uE015\uE004"); // Down, Tab

        list(group("billing", GroupStatus.STALLED, 1), group("audit", GroupStatus.LAGGING, 0));

        browser.awaitText("#groups tbody tr", "billing\tStalled\t≥ 1,200\t45 s");
        assertThat(browser.text(":focus")).isEqualTo("billing");
        assertThat(browser.evaluate("return document.querySelector('.sparkline').textContent")
                        .asText())
                .isEqualTo("Lag from 10 to 1,200, at most 1,500");
    }

    @Test
    void batchesOfOneCommandAreOneEventAndIncompleteHistoryIsReported() throws Exception {
        page.commit(CommitOffsetsBody.builder().add("", "orders", "a|b", 0, 1));
        List<Event> events = List.of(
                new Event(9, NOW, "REWIND", "", "", "", 0, 0, 1, List.of(change(0, 5, 1))),
                new Event(8, NOW, "UNDO", "ops", "10.0.0.7", "", 78, 6, 1, List.of(change(0, 90, 5))),
                new Event(7, NOW, "IMPORT", "ops", "10.0.0.7", "migration", 77, 0, 1, List.of(change(1, -1, 3))),
                new Event(6, NOW, "IMPORT", "ops", "10.0.0.7", "migration", 77, 0, 1, List.of(change(0, 5, 90))));
        Bookmark bookmark = new Bookmark("release", "", 5, NOW, "ops", "", 2);
        page.respond(Map.of(
                "/api/v1/history/",
                        lastPage(Map.of(
                                "events",
                                HistoryResources.shown(events, ""),
                                "complete",
                                false,
                                "knownSinceMillis",
                                0)),
                "/api/v1/samples/", lastPage(Map.of("samples", List.of(), "complete", false)),
                "/api/v1/as-of/", lastPage(Map.of("samples", List.of(), "complete", true)),
                "/api/v1/bookmarks", lastPage(Map.of("bookmarks", List.of(bookmark)))));

        show("#group=a%7Cb");

        browser.awaitText("#events .message", "History is incomplete");
        browser.awaitText("#chart-limits", "History is incomplete");
        assertThat(browser.text("#events tr[data-key='9']"))
                .contains("3. Backward move", "orders queue 0: offset 5 → 1", "a consumer or broker")
                .doesNotContain("tidemark undo");
        assertThat(browser.text("#events tr[data-key='8']")).contains("2. Undo of revision 6", "tidemark undo 8");
        assertThat(browser.text("#events tr[data-key='7']"))
                .contains(
                        "1. Import", "1 offset created, 1 offset moved forward by 85 messages", "undone by revision 8");
        assertThat(browser.text("#bookmarks code"))
                .isEqualTo("tidemark offsets reset --group 'a|b' --all-topics --to-bookmark release");
    }

    private void list(GroupLagSummary... groups) throws Exception {
        page.respond(Map.of("/api/v1/lag", lastPage(Map.of("groups", List.of(groups), "statuses", Map.of()))));
    }

    private static GroupLagSummary group(String name, GroupStatus status, int unknownPositions) {
        LagSeries series = new LagSeries(NOW, 10_000, List.of(10L, LagSeries.UNKNOWN, 1_500L, 1_200L));
        return new GroupLagSummary(
                name,
                1,
                4,
                1,
                NOW,
                NOW,
                status,
                1_200L,
                45_000L,
                unknownPositions,
                series,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    private static Change change(int queueId, long before, long after) {
        return new Change("", "orders", "a|b", queueId, before, after);
    }
}
