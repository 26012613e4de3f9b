package io.tidemark.server.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.MemberReport.Peer;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.raft.PeerMessages;
import io.tidemark.raft.TableChange;
import io.tidemark.server.remoting.FakeOffsetStore;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.table.Claimant;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Members report to one node, and another gives the verdicts. */
class BrokerMembersTest {
    private static final long TOKEN = 2;

    @AutoClose
    private final FakeOffsetStore store = new FakeOffsetStore();

    private final MemberReports reports = new MemberReports();
    private final Map<String, Function<byte[], CompletableFuture<byte[]>>> channels = new HashMap<>();
    private long nowMillis = -50_000;
    private final BrokerMembers first = startNode();
    private BrokerMembers second = startNode();

    /** The node that was started last receives all relayed messages. */
    private BrokerMembers startNode() {
        BrokerMembers node = new BrokerMembers(store, new BrokerNames("broker-a"), () -> nowMillis);
        node.start(new PeerMessages() {
            @Override
            public void serve(String channel, Function<byte[], CompletableFuture<byte[]>> handler) {
                channels.put(channel, handler);
            }

            @Override
            public List<String> others() {
                return List.of("second");
            }

            @Override
            public CompletableFuture<byte[]> ask(String member, String channel, byte[] request, Duration timeout) {
                return Objects.requireNonNull(channels.get(channel)).apply(request);
            }
        });
        return node;
    }

    @BeforeEach
    void startAPair() {
        store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.CLAIMS));
        store.changeAndWait(TableChange.claim("", 0, new Claimant(0, "m:1", 1, false)));
        run(15, "s:1");
    }

    private void run(int seconds, String... slaves) {
        for (int i = 0; i < seconds; i += 3) {
            nowMillis += 3_000;
            first.report(
                    "",
                    reports.master(
                            TOKEN,
                            Stream.of(slaves)
                                    .map(slave -> new Peer(slave, true, 60_000))
                                    .toArray(Peer[]::new)));
            for (String slave : slaves) {
                first.report("", reports.slave(slave, 1, false));
            }
        }
    }

    private String kind() {
        return second.verdicts().get(0).kind();
    }

    @Test
    void theMastersExceptionsReachOtherNodesAndLeaveTheVerdictAlone() {
        assertThat(kind()).isEmpty();
        assertThat(second.checks().get(0).uncovered())
                .singleElement()
                .extracting("groups", "members")
                .containsExactly(List.of("caches"), List.of("m:1"));
    }

    @Test
    void aRestartedNodeWaitsForAllMembers() {
        assertThat(kind()).isEmpty();
        second = startNode();
        assertThat(second.verdicts().get(0).verdict()).isEqualTo(Verdict.UNKNOWN);
        run(3, "s:1");
        assertThat(kind()).isEqualTo("settling");
        run(12, "s:1");
        assertThat(kind()).isEmpty();
    }

    @Test
    void aMasterWithoutKnownSlavesGivesThemTimeToConnect() {
        second = startNode();
        run(15);
        assertThat(kind()).isEqualTo("settling");
        run(3);
        assertThat(kind()).isEmpty();
    }

    @Test
    void aNewAddressReplacesOnlyOneVanishedMember() {
        run(3, "s:1", "t:1");
        run(15, "u:1");
        assertThat(kind()).isEqualTo("vanished");
        run(3, "u:1", "v:1");
        assertThat(kind()).isEmpty();
    }

    @Test
    void retiringEndsOnlyEarlierLosses() {
        run(12);
        first.report("", reports.master(TOKEN, new Peer("s:1", false, 12_000)));
        assertThat(kind()).isEqualTo("vanished");
        first.retire("");
        assertThat(kind()).isEmpty();

        nowMillis += 3_000;
        first.report("", reports.master(TOKEN, new Peer("t:1", false, 1_000)));
        assertThat(kind()).isEqualTo("vanished");
        assertThat(second.retiredMillis("")).isEqualTo(3_000);
    }

    @Test
    void overtakenReportsAreIgnored() {
        MemberReport late = reports.slave("s:1", 1, false);
        MemberReport goodbye = reports.slave("s:1", 1, true);
        first.report("", goodbye);
        first.report("", late);
        run(3);
        assertThat(kind()).isEqualTo("stopped");

        first.report("", reports.slave("s:1", 2, false));
        first.report("", goodbye);
        assertThat(kind()).isEqualTo("connecting");
    }

    @Test
    void aReturningSlaveIsUnprotectedOnlyIfItsLogStaysAnotherOne() {
        reportOtherLog(2);
        assertThat(second.verdicts().get(0).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(kind()).isEqualTo("rejoining");

        IntStream.range(0, 10).forEach(i -> reportOtherLog(2));
        assertThat(second.verdicts().get(0).verdict()).isEqualTo(Verdict.UNPROTECTED);
        assertThat(kind()).isEqualTo("other-log");
    }

    @Test
    void aSlaveThatHasCaughtUpIsJudgedAtOnce() {
        first.report("", reports.slave("s:1", 2, false));
        reportOtherLog(2);
        assertThat(kind()).isEqualTo("other-log");
    }

    private void reportOtherLog(long session) {
        nowMillis += 3_000;
        first.report("", reports.master(TOKEN, new Peer("s:1", true, 60_000)));
        first.report("", reports.unprotectedSlave("s:1", session, "other-log"));
    }

    @Test
    void membersAndMemoryAreBoundedAndReleased() {
        assertThat(IntStream.range(0, 20)
                        .filter(i -> first.report("b", reports.slave("s:" + i, 1, false)))
                        .count())
                .isEqualTo(Roster.MEMBERS_MAX);
        assertThat(IntStream.range(0, 9_000)
                        .filter(i -> first.report("b" + i, reports.slave("s:1", 1, false)))
                        .count())
                .isBetween(7_000L, BrokerMembers.BYTES_MAX / Roster.OVERHEAD_BYTES);

        run(24, "s:1");
        assertThat(first.report("c", reports.slave("s:1", 1, false))).isTrue();
        assertThat(second.verdicts()).extracting(BrokerVerdict::broker).containsExactly("broker-a", "c");
    }

    @Test
    void takeoversAreCountedByOutcome() {
        first.noted("", "resumed (event=promotion from=m:1 to=s:1 avoided=40 outcome=protected delayed=0)");
        first.noted("", "would have (event=restart from=m:1 to=m:1 avoided=9 outcome=observed)");
        first.noted("", "would have saved 7 (consumed=7)");
        first.noted("", "saved 25 messages (master=s:1 skips=25 mode=full)");
        first.noted("", "would have saved 3 messages (master=m:1 skips=3 mode=observe)");
        assertThat(second.takeovers())
                .containsEntry("broker-a", new Takeovers(Map.of("protected", 1L, "observed", 1L), 40, 25));
    }
}
