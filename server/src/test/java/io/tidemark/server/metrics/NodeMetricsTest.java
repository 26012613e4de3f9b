package io.tidemark.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.raft.StoreFigures;
import io.tidemark.raft.StoreFigures.Peer;
import io.tidemark.raft.StoreFigures.Snapshots;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.http.HttpListener;
import io.tidemark.server.http.HttpTestClient;
import io.tidemark.server.remoting.ClientLimit;
import io.tidemark.server.remoting.FakeOffsetStore;
import io.tidemark.server.settings.HttpSettings;
import io.tidemark.table.TableSummary;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What Prometheus reads of a node. */
class NodeMetricsTest {

    private final FakeOffsetStore store = new FakeOffsetStore();
    private final NodeMetrics metrics = new NodeMetrics(Duration.ofSeconds(1));

    @AfterEach
    void close() {
        metrics.close();
        store.close();
    }

    private static long millis(int millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Test
    void storeOperationsAreCountedAndTimed() {
        metrics.store().completed(true, 5, 3, millis(1), millis(30));
        metrics.store().completed(true, 1, 1, millis(1), millis(3));
        metrics.store().completed(true, 0, 2, millis(1), millis(2)); // sent by a follower
        metrics.store().completed(false, 9, 9, millis(1), millis(2_500)); // their outcome is unknown
        metrics.store().read(7, millis(2));
        metrics.store().logged(millis(1));
        metrics.store().leaderFound();

        assertThat(metrics.scrape().lines())
                .contains(
                        "tidemark_commits_total 6.0",
                        "tidemark_commit_seconds_bucket{le=\"0.004\"} 1",
                        "tidemark_commit_seconds_bucket{le=\"3.0\"} 3",
                        "tidemark_commit_seconds_count 3",
                        "tidemark_batch_positions_count 4",
                        "tidemark_batch_positions_sum 15.0",
                        "tidemark_batch_positions_bucket{le=\"1.0\"} 1",
                        "tidemark_commit_stage_seconds_bucket{stage=\"log\",le=\"0.004\"} 2",
                        "tidemark_commit_stage_seconds_bucket{stage=\"log\",le=\"0.032\"} 3",
                        "tidemark_commit_stage_seconds_count{stage=\"queue\"} 4",
                        "tidemark_reads_total 7.0",
                        "tidemark_read_seconds_count 1",
                        "tidemark_log_write_seconds_count 1",
                        "tidemark_leader_changes_total 1.0");
    }

    @Test
    void activityIsServedWithoutPrometheus() throws Exception {
        metrics.store().completed(true, 5, 3, millis(1), millis(30));
        metrics.requests().completed(4, millis(1));
        metrics.requests().failed(ErrorKind.BUSY);

        try (HttpListener listener = HttpListener.start(
                new HttpSettings("127.0.0.1", 0, Optional.empty(), List.of()),
                metrics.resources(store, AccessControl.open()),
                new Troubles())) {
            HttpTestClient client = new HttpTestClient(listener.address());
            assertThat(client.get("/metrics").headers().firstValue("Content-Type"))
                    .hasValue("text/plain; version=0.0.4; charset=utf-8");
            assertThat(client.get("/api/v1/activity").body())
                    .contains("\"commits\":5,\"reads\":0,\"requests\":4,\"errors\":1,\"commitSeconds\":{\"count\":1,")
                    .contains("{\"le\":0.016,\"count\":0},{\"le\":0.032,\"count\":1}")
                    .contains("\"node\":");
        }
    }

    @Test
    void responsesAreCountedWithTheirErrorReasons() {
        metrics.requests().completed(4, millis(1));
        metrics.requests().failed(ErrorKind.BUSY);
        metrics.requests().limited(ClientLimit.ADDRESS_COMMITS);

        assertThat(metrics.scrape().lines())
                .contains(
                        "tidemark_limit_refusals_total{limit=\"commitsPerSecondPerAddressMax\"} 1.0",
                        "tidemark_requests_total 4.0",
                        "tidemark_errors_total{reason=\"busy\"} 1.0",
                        "tidemark_errors_total{reason=\"outcome_unknown\"} 0.0",
                        "tidemark_commit_stage_seconds_count{stage=\"answer\"} 1");
    }

    @Test
    void gaugesShowCurrentValues() {
        store.statusIs(status(StoreStatus.Role.LEADER));
        store.figuresAre(new StoreFigures(
                900,
                14,
                0.25,
                1,
                2,
                3,
                4,
                5,
                6,
                new Snapshots(890, 7, Duration.ofMillis(1_500), Duration.ofSeconds(8), 9, 10),
                List.of(peer("n2", -3), peer("n3", 40)),
                1));
        metrics.watch(store, () -> true, () -> 11);

        assertThat(metrics.scrape().lines())
                .contains(
                        "tidemark_build_info{version=\"" + BuildVersion.CURRENT + "\"} 1",
                        "tidemark_ready 1.0",
                        "tidemark_leader 1.0",
                        "tidemark_term 12.0",
                        "tidemark_troubles 1.0",
                        "tidemark_stalled_followers 1.0",
                        "tidemark_applied_index 900.0",
                        "tidemark_positions 13.0",
                        "tidemark_table_filled_ratio 0.25",
                        "tidemark_table_hash 4.294967294E9",
                        "tidemark_connections 11.0",
                        "tidemark_changed_positions_total 14.0",
                        "tidemark_follower_lag_entries{follower=\"n2\"} 0.0",
                        "tidemark_follower_lag_entries{follower=\"n3\"} 40.0",
                        "tidemark_snapshot_duration_seconds 1.5",
                        "tidemark_snapshot_age_seconds 8.0",
                        "tidemark_snapshot_failures_total 9.0");

        store.statusIs(status(StoreStatus.Role.FOLLOWER));
        assertThat(metrics.scrape().lines())
                .contains("tidemark_leader 0.0")
                .noneMatch(line -> line.startsWith("tidemark_follower_lag_entries{"));
    }

    private static StoreStatus status(StoreStatus.Role role) {
        return new StoreStatus(
                "n1", "c", role, "n1", "", 12, new TableSummary(880, 12, 0, 1, 13, -2), List.of(), List.of("trouble"));
    }

    private static Peer peer(String name, long behind) {
        return new Peer(name, "FOLLOWER", 12, 900 - behind, behind, Duration.ZERO, List.of(), 2);
    }
}
