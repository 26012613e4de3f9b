package io.tidemark.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.raft.StoreFigures;
import io.tidemark.raft.StoreFigures.Peer;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.StoreStatus.Member;
import io.tidemark.raft.start.Trouble;
import io.tidemark.server.TroubleWording;
import io.tidemark.table.TableSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the health summary says about the failures that three responding voters tolerate. */
@Tag("slow")
class PageToleranceTest extends PageInBrowser {

    private static final Path LOG = Path.of("/log");
    private static final String FULL = TroubleWording.line(new Trouble.LogDiskFull(LOG, 16));
    private static final String STALLED = TroubleWording.line(new Trouble.LogStalled(LOG));
    private static final String MAY_STOP = "Only 2 of the 3 voting nodes are healthy";

    @Test
    void aWarningBeforeADiskIsFullCostsNoTolerance() throws Exception {
        showCluster(
                List.of(),
                peer("n2", "FOLLOWER", 0, TroubleWording.line(new Trouble.LogDiskFilling(LOG, 16, 1 << 29))),
                healthy());

        browser.awaitText("#summary", "tolerates the loss of 1 node");
        browser.awaitText("#verdict", "512 MiB are free");
    }

    @Test
    void aRespondingVoterThatIsNotHealthyIsNoSpare() throws Exception {
        for (Peer sick : List.of(
                peer("n2", "FOLLOWER", 0, FULL),
                peer("n2", "FOLLOWER", 0, STALLED),
                peer("n2", "FOLLOWER", 20_000),
                peer("n2", "CANDIDATE", 0))) {
            showCluster(List.of(), sick, healthy());
            browser.awaitText("#summary", MAY_STOP);
        }
        showCluster(
                List.of(TroubleWording.line(new Trouble.FollowersStalled(List.of("n2"), 30))),
                peer("n2", "FOLLOWER", 1),
                healthy());
        browser.awaitText("#summary", MAY_STOP);
    }

    @Test
    void theSummaryIsAFailureWhileNoWriteCanSucceed() throws Exception {
        showCluster(List.of(FULL), peer("n2", "FOLLOWER", 0), healthy());
        browser.awaitText("#summary", "full on node n1");
        assertThat(attribute("#verdict", "data-level")).isEqualTo("failure");

        showCluster(List.of(), peer("n2", "FOLLOWER", 0, STALLED), peer("n3", "FOLLOWER", 0, STALLED));
        browser.awaitText("#summary", "none is stored on n2, n3");
        assertThat(browser.text("#headline"))
                .isEqualTo("Brokers keep serving consumers, but Tidemark cannot save offsets");
    }

    private static Peer healthy() {
        return peer("n3", "FOLLOWER", 0);
    }

    private static Peer peer(String name, String role, long behind, String... warnings) {
        return new Peer(name, role, 4, 0, behind, Duration.ZERO, List.of(warnings), 5);
    }

    private void showCluster(List<String> leadersWarnings, Peer... others) throws IOException {
        List<Member> members = Stream.of("n1", "n2", "n3")
                .map(name -> new Member(name, name + ":7912", true, name + ":7911"))
                .toList();
        page.served.store.statusIs(new StoreStatus(
                "n1",
                "c0ffee",
                StoreStatus.Role.LEADER,
                "n1",
                "n1:7911",
                4,
                TableSummary.EMPTY,
                members,
                leadersWarnings));
        page.served.store.figuresAre(
                new StoreFigures(0, 0, 0, 0, 0, 0, 0, 0, 0, StoreFigures.NONE.snapshots(), List.of(others), 0));
        show("#view=cluster");
    }
}
