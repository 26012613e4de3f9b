package io.tidemark.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.TableChange;
import io.tidemark.server.remoting.FakeOffsetStore;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.verdict.BrokerMembers;
import io.tidemark.table.Claimant;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BrokerGaugesTest {

    private final FakeOffsetStore store = new FakeOffsetStore();
    private final NodeMetrics metrics = new NodeMetrics(Duration.ZERO);

    @BeforeEach
    void claim() {
        metrics.watchBrokers(store, new BrokerNames("broker-a"));
        store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.CLAIMS));
        store.changeAndWait(TableChange.claim("broker-b", 0, new Claimant(3, "10.0.0.8:10911", 1, false)));
    }

    @AfterEach
    void close() {
        metrics.close();
        store.close();
    }

    @Test
    void verdictsAndTakeoversHaveSeriesUntilTheBrokerIsForgotten() {
        BrokerMembers members = new BrokerMembers(store, new BrokerNames("broker-a"));
        metrics.watchVerdicts(members);
        members.noted("broker-b", "resumed (event=promotion from=m:1 to=s:1 avoided=40 outcome=protected)");
        members.noted("broker-b", "saved 25 messages (master=s:1 skips=25 mode=full)");
        for (int scrape = 0; scrape < 2; scrape++) {
            assertThat(metrics.scrape().lines())
                    .contains(
                            "tidemark_broker_protected{broker=\"broker-b\"} 0.0",
                            "tidemark_broker_takeovers_total{broker=\"broker-b\",outcome=\"protected\"} 1.0",
                            "tidemark_broker_takeovers_total{broker=\"broker-b\",outcome=\"kept\"} 0.0",
                            "tidemark_broker_skips_avoided_total{broker=\"broker-b\"} 25.0",
                            "tidemark_broker_repeats_avoided_total{broker=\"broker-b\"} 40.0");
        }

        store.changeAndWait(TableChange.forget("broker-b"));
        assertThat(metrics.scrape()).doesNotContain("broker-b");
    }

    @Test
    void eachScrapeShowsTheCurrentClaims() {
        assertThat(metrics.scrape().lines()).contains("tidemark_broker_epoch{broker=\"broker-b\"} 3.0");

        store.changeAndWait(TableChange.claim("broker-b", 2, new Claimant(4, "10.0.0.9:10911", 2, false)));
        store.changeAndWait(TableChange.claim("", 0, new Claimant(0, "10.0.0.7:10911", 3, false)));

        assertThat(metrics.scrape().lines())
                .contains(
                        "tidemark_broker_epoch{broker=\"broker-b\"} 4.0",
                        "tidemark_broker_attached{broker=\"broker-a\"} 1.0",
                        "tidemark_broker_skipped_positions{broker=\"broker-a\"} 0.0")
                .anyMatch(line -> line.startsWith("tidemark_broker_last_write_age_seconds{broker=\"broker-a\"} "));
    }

    @Test
    void theSeriesOfAForgottenBrokerVanish() {
        assertThat(metrics.scrape()).contains("broker-b");

        store.changeAndWait(TableChange.forget("broker-b"));

        assertThat(metrics.scrape()).doesNotContain("broker-b");
    }

    @Test
    void onlyTheLatestNoticeHasASeries() {
        assertThat(metrics.scrape()).doesNotContain("notice_age_seconds{");
        store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.LINEAGE));
        store.changeAndWait(TableChange.note("broker-b", "other-log", "text"));
        assertThat(metrics.scrape())
                .contains("tidemark_broker_notice_age_seconds{broker=\"broker-b\",kind=\"other-log\"} ");

        store.changeAndWait(TableChange.note("broker-b", "rewound", "text"));

        assertThat(metrics.scrape()).contains("kind=\"rewound\"").doesNotContain("other-log");
    }
}
