package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.BookmarkRequestHeader;
import io.tidemark.core.protocol.ChangeTerms;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.QueueReportBody.Backlog;
import io.tidemark.core.protocol.lag.QueueReportBody.LaggingRow;
import io.tidemark.core.protocol.lag.ReportQueuesRequestHeader;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.testkit.cluster.Browser;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.wire.RawClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A follower's web page during an incident: a stuck queue, dead letters, and changes that must be undone. */
@Tag("slow")
class IncidentPageTest {

    private static final String REASON = "<img src=x onerror=\"document.title='run'\"> & <b>replay</b>";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @Test
    void stalledGroupComesFirstAndItsResetShowsAuthorReasonAndUndo() throws Exception {
        assumeTrue(Browser.isInstalled(), Browser.NOT_INSTALLED);
        LocalCluster cluster = clusters.create(directory, 3);
        ClusterNode leader = cluster.form();
        String page = "http://" + cluster.others(leader).get(0).httpAddress() + "/";
        try (RawClient client = RawClient.connect(leader.address());
                Browser browser = Browser.open()) {
            call(client, RequestCode.COMMIT_OFFSETS, ExtFields.EMPTY, position("audit", 5_000));
            call(client, RequestCode.COMMIT_OFFSETS, ExtFields.EMPTY, position("billing", 1_500));
            long token = call(client, RequestCode.CLAIM_BROKER, claim(), new byte[0]);

            browser.show(URI.create(page + "#view=groups"));
            AtomicLong sequence = new AtomicLong();
            await().atMost(ClusterNode.PATIENCE).untilAsserted(() -> {
                reportStuckQueue(client, token, sequence.incrementAndGet());
                assertThat(browser.text("#groups tbody"))
                        .startsWith("billing\tStalled\t3,500\n100 uncommitted\n")
                        .contains("audit\tDead letters\t");
            });
            assertThat(browser.text("#groups .choices").lines()).contains("All 2", "With warnings 1", "OK 0", "Idle 0");
            assertThat(browser.text("#verdict-groups").lines())
                    .containsExactly("1 stalled group", "1 group with dead letters");
            browser.show(URI.create(page + "#group=billing"));
            await().atMost(ClusterNode.PATIENCE).untilAsserted(() -> {
                reportStuckQueue(client, token, sequence.incrementAndGet());
                assertThat(browser.text("#steps")).contains("consumer billing-1 at 10.0.0.5:41000", "--to-offset 1501");
            });

            call(
                    client,
                    RequestCode.CREATE_BOOKMARK,
                    new BookmarkRequestHeader("release", "billing", "").toFields(),
                    new byte[0]);
            // The test's broker only reports and never writes, so a change must be allowed to wait for it.
            ExtFields author = new AuthorHeader(REASON, 1, false, 0, ChangeTerms.NONE.queued()).addTo(ExtFields.EMPTY);
            long reset = call(client, RequestCode.RESET_OFFSETS, author, position("billing", 1_000));
            browser.show(URI.create(page + "#group=billing"));

            browser.awaitText("#events", "tidemark undo " + reset);
            assertThat(browser.text("#events tbody tr"))
                    .contains("Reset", "orders queue 0: offset 1,500 → 1,000", "from 127.0.0.1", REASON);
            assertThat(browser.evaluate("return document.querySelectorAll('#events :is(img, b)').length")
                            .asInt())
                    .isZero();
            browser.awaitText("#bookmarks", "--to-bookmark release");
            // The chart has its points, and leaves the present rates to the figures above it.
            await().atMost(ClusterNode.PATIENCE).untilAsserted(() -> {
                reportStuckQueue(client, token, sequence.incrementAndGet());
                assertThat(browser.text("#traffic-value")).contains("\u00a0");
            });
            browser.awaitText("#chart-limits", "The numbered lines are the events below. History begins on");
            String label = browser.text("#events td").split("[.]", 2)[0];
            assertThat(browser.evaluate("return document.getElementById('traffic-chart').dataset.marks")
                            .asText())
                    .endsWith(label);

            browser.show(URI.create(page + "#view=changes"));
            browser.awaitText("#changes tbody", "tidemark undo " + reset);
            assertThat(browser.text("#changes tbody tr")).contains("Reset", "billing", REASON);

            ExtFields audit = ExtFields.builder()
                    .add("consumerGroup", "audit")
                    .add("allBrokers", "true")
                    .add(FieldName.QUEUE_IF_ABSENT, "true")
                    .build();
            long deletion = call(client, RequestCode.DELETE_OFFSETS, audit, new byte[0]);
            browser.show(URI.create(page + "#search=aud"));
            browser.awaitText("#deleted tbody", "tidemark undo " + deletion);
            browser.show(URI.create(page + "#group=audit"));
            browser.awaitText("#steps", "tidemark undo " + deletion);
        }
    }

    private static byte[] position(String group, long offset) {
        return CommitOffsetsBody.builder()
                .add("broker-b", "orders", group, 0, offset)
                .build()
                .encode();
    }

    private static ExtFields claim() {
        return ExtFields.builder()
                .add("bname", "broker-b")
                .add("previousToken", 0)
                .add("epoch", 1)
                .add("owner", "127.0.0.1:10911")
                .add("session", 1)
                .build();
    }

    /** Reports what the broker plug-in reports after billing's consumer has been stuck for two minutes. */
    private static void reportStuckQueue(RawClient client, long token, long sequence) throws Exception {
        Backlog backlog = new Backlog(0, 1_500, false, false, 120_000, 120_000, 3_000, 0);
        QueueDetails.Client consumer = new QueueDetails.Client("billing-1", "10.0.0.5:41000");
        QueueDetails details = new QueueDetails(
                false,
                Map.of(),
                Map.of("billing", new QueueDetails.Group(1, 0, 0), "audit", new QueueDetails.Group(1, 90, 18)),
                Map.of("orders@billing", List.of(new QueueDetails.Position(0, 0, consumer))),
                Map.of(),
                Map.of("orders@billing", List.of(new QueueDetails.Read(0, 1_600, QueueDetails.Read.BLOCKED))),
                Map.of());
        QueueReportBody report = new QueueReportBody(
                false,
                Map.of("orders", List.of(new QueueReportBody.Queue(0, 0, 5_000))),
                Map.of("orders@billing", new LaggingRow(600_000, List.of(backlog))),
                details);
        ExtFields fields = new ReportQueuesRequestHeader("broker-b", token, sequence).toFields();
        call(client, RequestCode.REPORT_QUEUES, fields, report.encode());
    }

    /** Returns the response's revision, or 0 if it has none. */
    private static long call(RawClient client, int code, ExtFields fields, byte[] body) throws Exception {
        RemotingCommand response = client.call(
                RemotingCommand.request(code, 1, fields.with(FieldName.VERSION, BuildVersion.CURRENT), body));
        assertThat(response.code()).as("%s", response.remark()).isZero();
        return response.extFields().nonNegativeOr(FieldName.REVISION, 0);
    }
}
