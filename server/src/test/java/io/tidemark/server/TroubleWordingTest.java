package io.tidemark.server;

import static io.tidemark.server.TroubleWording.line;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.tidemark.raft.start.Trouble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class TroubleWordingTest {

    private static final Path LOG = Path.of("/log");
    private static final long HOURS_8 = Duration.ofHours(8).toMillis();

    static Stream<Arguments> lines() {
        return Stream.of(
                arguments(new Trouble.LogDiskFull(LOG, 16), "logFreeBytesMin=16 .*/log.* \\(code=log-full\\)$"),
                arguments(new Trouble.LogDiskFilling(LOG, 16, 1 << 29), "512 MiB are free.*free some space$"),
                arguments(new Trouble.LogStalled(LOG), "is stalled.*directory=/log \\(code=log-stalled\\)$"),
                arguments(
                        new Trouble.FollowersStalled(List.of("n2", "n3"), 30),
                        "\\[n2, n3].*no progress.* \\(code=followers-stalled nodes=n2,n3\\)$"),
                arguments(
                        new Trouble.LateFile(Path.of("file"), Duration.ofSeconds(5), Duration.ofSeconds(2)),
                        "file is replaced more than 2 s late.*flushConsumerOffsetInterval=5000"),
                arguments(new Trouble.WrongClock(HOURS_8, true), "8h ahead of the other nodes', so it uses theirs"),
                arguments(new Trouble.WrongClock(-HOURS_8, false), "8h behind the other node's;"),
                arguments(new Trouble.OldPeer("n2"), "node=n2 .*Upgrade"),
                arguments(
                        new Trouble.LoopbackName("n1.test", "127.0.1.1", List.of("n2")),
                        "n1.test resolves to the loopback address 127.0.1.1.*\\[n2].*raftListenAddress"),
                arguments(new Trouble.Split(List.of("n2")), "commits on n2.* \\(code=split\\)$"),
                arguments(noMember(true, true, ""), "not a member.*member add n1=new:1.*if it was removed$"),
                arguments(noMember(true, false, ""), "not a member.*member add.*member update n1=new:1"),
                arguments(noMember(true, false, "old:1"), "changed from old:1 to new:1.*member update n1=new:1"),
                arguments(noMember(false, true, ""), "^this node was removed"),
                arguments(noMember(false, false, ""), "\\[old:1], so either its address changed or it was removed"),
                arguments(
                        noMember(false, false, "old:1"), "changed from old:1 to new:1.*addresses.md#change-addresses"),
                arguments(new Trouble.NoCluster(), "cluster form.*tidemark restore.* \\(code=no-cluster\\)$"),
                arguments(new Trouble.NoLeader("why", "responses"), "^why, .*no leader: responses.*tidemark recover"),
                arguments(new Trouble.VoterWithoutData("n1", "c", "loss"), "^loss, .*clusterId=c .*member replace n1"));
    }

    @ParameterizedTest
    @MethodSource("lines")
    void aLineHasItsFactsAndItsRemedy(Trouble trouble, String pattern) {
        assertThat(line(trouble)).containsPattern(pattern);
    }

    @Test
    void everyKindOfTroubleIsWorded() {
        assertThat(lines().<Class<?>>map(row -> row.get()[0].getClass()))
                .contains(Trouble.class.getPermittedSubclasses());
    }

    @Test
    void aChangedAddressIsNotCalledARemoval() {
        assertThat(line(noMember(true, false, "old:1"))).doesNotContain("removed");
        assertThat(line(noMember(false, false, "old:1"))).doesNotContain("removed");
    }

    private static Trouble noMember(boolean byLeader, boolean keptAddress, String formerAddress) {
        return new Trouble.NoMember("n1", "new:1", byLeader, keptAddress, formerAddress, List.of("old:1"));
    }
}
