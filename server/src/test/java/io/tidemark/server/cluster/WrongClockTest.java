package io.tidemark.server.cluster;

import static io.tidemark.server.cluster.Commands.addresses;
import static io.tidemark.server.cluster.Commands.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.SteeredClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A leader whose clock is eight hours ahead. */
@Tag("slow")
class WrongClockTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @BeforeAll
    static void needsFaketime() {
        assumeTrue(SteeredClock.isAvailable(), "needs the package faketime");
    }

    @Test
    void twoRightClocksOutvoteIt() throws Exception {
        LocalCluster cluster = clusters.create(directory, 3);
        ClusterNode wrong = cluster.nodes().get(0);
        try (SteeredClock clock = new SteeredClock(wrong)) {
            cluster.form();
            cluster.makeLeader(wrong);
            commit(wrong, 10);
            clock.jumpTo(Duration.ofHours(8));
            awaitStatus(wrong, "clock is 8h ahead");
            assertThat(command(5, wrong, "groups delete --idle 1h")).contains("no group matches");

            commit(wrong, 100);
            Instant between = aMomentLater();
            commit(wrong, 500);
            assertThat(command(0, wrong, "offsets reset -g g -t t -o csv --as-of " + between))
                    .contains(",500,100,");
        }
    }

    @Test
    void aSingleNodeRejectsTheTimesThatItHasMisdated() throws Exception {
        LocalCluster cluster = clusters.create(directory, 1);
        ClusterNode node = cluster.nodes().get(0);
        try (SteeredClock clock = new SteeredClock(node)) {
            cluster.form();
            commit(node, 10);
            jump(clock, 8);
            commit(node, 20);
            jump(clock, 0);
            commit(node, 100);
            String reset = "offsets reset -g g -t t --as-of " + aMomentLater();
            commit(node, 500);
            assertThat(command(1, node, reset)).contains("clock");
            assertThat(command(1, node, "offsets history --until now")).contains("clock");
            awaitStatus(node, "leader's clock was ahead");

            node.kill();
            clock.jumpTo(Duration.ofHours(9));
            cluster.start();
            commit(node, 600);
            assertThat(command(1, node, reset))
                    .as("once real time has caught up")
                    .contains("clock");
        }
    }

    private static void jump(SteeredClock clock, int hours) {
        clock.jumpTo(Duration.ofHours(hours));
        await().pollDelay(SteeredClock.NOTICED_WITHIN).until(() -> true);
    }

    /** Returns a time that lies a second after the previous change, and a second before the next. */
    private static Instant aMomentLater() {
        Instant moment = Instant.now().plusSeconds(1);
        await().until(() -> Instant.now().isAfter(moment.plusSeconds(1)));
        return moment;
    }

    private static void awaitStatus(ClusterNode node, String text) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() ->
                        assertThat(command(0, node, "cluster status -o wide")).contains(text));
    }

    private static void commit(ClusterNode node, long offset) {
        command(0, node, "offsets reset -g g -t t --queue 0 --execute --to-offset " + offset);
    }

    private static String command(int exitCode, ClusterNode node, String line) {
        return run(exitCode, (line + " --answer-timeout 20 --server " + addresses(List.of(node))).split(" ", -1));
    }
}
