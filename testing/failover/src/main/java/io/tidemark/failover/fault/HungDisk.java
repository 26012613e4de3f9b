package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.disk.SystemCallInjection;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.List;

/**
 * F10b: one node's fsyncs hang, either those of its log or all. The node reports that it is not ready, another node leads,
 * and commits continue. The node recovers when its disk does.
 */
final class HungDisk implements Fault {

    /** Longer than any round: a call that hangs returns when strace leaves the process. */
    private static final String HUNG = "delay_enter=3600s";

    private static final String LOG_THREAD = "JRaft-LogManage";

    private static final String READY = "/health/ready";

    private static final Duration OTHER_LEADS_WITHIN = Duration.ofSeconds(3);

    private final VariantDeck<Disk> disks = new VariantDeck<>(List.of(Disk.values()));

    /** What hangs. */
    private enum Disk {
        LOG_OF_LEADER,
        ALL_OF_LEADER,
        ALL_OF_FOLLOWER
    }

    @Override
    public String id() {
        return "F10b";
    }

    @Override
    public String title() {
        return "fsync hangs on the leader or a follower";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.STRACE);
    }

    @Override
    public void strike(Round round) throws Exception {
        Disk disk = disks.deal(round.random());
        ClusterNode leader = round.cluster().awaitAllFollow();
        ClusterNode hung =
                disk == Disk.ALL_OF_FOLLOWER ? round.anyOf(round.cluster().others(leader)) : leader;
        awaitResponse(hung, READY, HttpURLConnection.HTTP_OK);
        round.faultBegins();
        try (SystemCallInjection injection = hang(hung, disk)) {
            long began = System.nanoTime();
            ClusterNode next = round.cluster().awaitLeaderAmong(round.cluster().others(hung));
            round.requireWithin(
                    OTHER_LEADS_WITHIN, Duration.ofNanos(System.nanoTime() - began), "until another node led");
            awaitResponse(hung, READY, HttpURLConnection.HTTP_UNAVAILABLE);
            awaitResponse(hung, "/metrics", HttpURLConnection.HTTP_OK);
            round.goOn(round.hold());
            round.load().awaitAcknowledged(1);
            if (injection.begun() > 0) {
                round.prove("%d fsyncs of %s hung (%s), it was not ready, and %s led"
                        .formatted(injection.begun(), hung, disk, next));
            }
        }
        round.healed();
        awaitResponse(hung, READY, HttpURLConnection.HTTP_OK);
    }

    private static SystemCallInjection hang(ClusterNode node, Disk disk) throws IOException {
        return disk == Disk.LOG_OF_LEADER
                ? SystemCallInjection.intoThread(node, LOG_THREAD, SystemCallInjection.FSYNC, HUNG, List.of())
                : SystemCallInjection.into(node, SystemCallInjection.FSYNC, HUNG, List.of());
    }

    private static void awaitResponse(ClusterNode node, String path, int status) throws IOException {
        URL resource = URI.create("http://" + node.httpAddress() + path).toURL();
        await(resource + " of " + node + " responds with " + status)
                .atMost(ClusterNode.PATIENCE)
                .until(() -> statusOf(resource) == status);
    }

    /** Closes its connection, unlike an HttpClient, because a node accepts only a few per address. */
    private static int statusOf(URL resource) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) resource.openConnection();
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }
}
