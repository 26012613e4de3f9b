package io.tidemark.failover.fault;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.SerializeType;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.NodeLog;
import io.tidemark.testkit.wire.MalformedFrame;
import io.tidemark.testkit.wire.RawClient;
import io.tidemark.testkit.wire.SlowConnections;
import io.tidemark.testkit.wire.WireRequests;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * F27: malformed frames. Every byte of a valid frame is changed once for every node, in both serializations. Wrong lengths,
 * headers and serializations close their connection, and so does a frame that arrives at one byte per second.
 */
final class MalformedFrames implements Fault {

    /** Matches the loggers of the server packages that a request passes through. */
    private static final Pattern REQUEST_PATH = Pattern.compile("\\.(remoting|routing|request|scan|limit|handler)\\.");

    private static final int IDLE_SECONDS = 4;
    private static final int TRICKLES = 20;

    /** Far shorter than their frames would take. The connections check once a second whether they were closed. */
    private static final Duration CUT_OFF_WITHIN = Duration.ofSeconds(4 * IDLE_SECONDS);

    /** Logged by a node when it closes a connection. */
    private static final String CLOSING = "closing connection remote=";

    private final WireRequests requests = new WireRequests();
    private final Position target = new Position(PositionKey.of("", "malformed", "group", 3), 7);

    @Override
    public String id() {
        return "F27";
    }

    @Override
    public String title() {
        return "malformed frames: mutated bytes, wrong lengths, one byte per second";
    }

    @Override
    public void prepare(Stage stage) {
        stage.cluster().set("connectionIdleSeconds", Integer.toString(IDLE_SECONDS));
    }

    @Override
    public double slowdownMax() {
        return 1.2;
    }

    @Override
    public Optional<Duration> quickElectionTimeout() {
        return Optional.of(Duration.ofSeconds(5));
    }

    @Override
    public void strike(Round round) throws Exception {
        round.cluster().awaitAllFollow();
        List<ClusterNode> nodes = round.cluster().nodes();
        List<NodeLog> logs = nodes.stream().map(NodeLog::new).toList();
        Bystanders bystanders = new Bystanders(round);
        round.faultBegins();
        long began = System.nanoTime();
        try (SlowConnections trickle = new SlowConnections(requests.commit(target))) {
            trickle.open(nodes, TRICKLES);
            requireOpenBeforeIdleLimit(round, trickle, began);
            int mutated = 0;
            int malformed = 0;
            for (ClusterNode node : nodes) {
                for (SerializeType type : SerializeType.values()) {
                    mutated += sendMutations(round, node, type);
                }
                for (MalformedFrame frame : MalformedFrame.all()) {
                    requireClosed(round, node, frame);
                    malformed++;
                }
            }
            trickle.awaitCutOff(CUT_OFF_WITHIN);
            round.prove(
                    "%d mutated frames and %d invalid frames were sent, %d of %d frames at one byte per second were cut off"
                            .formatted(mutated, malformed, trickle.cutOff(), TRICKLES));
            round.require(
                    trickle.cutOff() == TRICKLES,
                    "frames at one byte per second were cut off: %d of %d".formatted(trickle.cutOff(), TRICKLES));
        }
        round.healed();
        bystanders.requireUndisturbed();
        long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
        for (NodeLog log : logs) {
            int lines = log.lines(line -> line.contains(CLOSING)).size();
            round.require(lines > 0, "%s did not log that it closed a connection".formatted(log.node()));
            round.require(
                    lines <= seconds + 2,
                    "%s wrote %d lines about closed connections in %d s".formatted(log.node(), lines, seconds));
            List<String> errors = log.lines(line ->
                    line.contains(" ERROR ") && REQUEST_PATH.matcher(line).find());
            round.require(errors.isEmpty(), "%s: errors: %s".formatted(log.node(), errors));
        }
    }

    /** A slow frame is no reason to close a connection until the idle limit has passed. */
    private static void requireOpenBeforeIdleLimit(Round round, SlowConnections trickle, long beganNanos)
            throws InterruptedException {
        Duration limit = Duration.ofSeconds(IDLE_SECONDS);
        round.goOnUntil(beganNanos, limit.dividedBy(2));
        int closed = trickle.cutOff();
        boolean early = System.nanoTime() - beganNanos < limit.toNanos();
        round.require(closed == 0 || !early, closed + " slow connections were closed before the idle limit");
    }

    private int sendMutations(Round round, ClusterNode node, SerializeType type) throws IOException {
        List<byte[]> mutations =
                MalformedFrame.mutationsOf(requests.commit(target).withSerializeType(type), round.random());
        for (byte[] mutated : mutations) {
            try (RawClient client = WireRequests.connect(node)) {
                client.send(mutated);
                client.endOutput();
                // The node has now read all of it, with whatever result.
                client.awaitClosed();
            }
        }
        return mutations.size();
    }

    private static void requireClosed(Round round, ClusterNode node, MalformedFrame frame) throws IOException {
        try (RawClient client = WireRequests.connect(node)) {
            client.send(frame.bytes());
            long responseBytes = client.awaitClosed();
            round.require(
                    responseBytes == 0,
                    "%s responded to %s with %d bytes".formatted(node, frame.what(), responseBytes));
        }
    }
}
