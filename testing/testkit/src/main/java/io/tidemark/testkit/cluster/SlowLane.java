package io.tidemark.testkit.cluster;

import static io.tidemark.testkit.cluster.NetworkCommand.ip;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Delays frames in the switch of a {@link NodeNetwork}. At each port, some or all frames wait in a queue that releases one
 * frame per interval, and the other frames overtake them. A switch has one at a time. The thread that created it owns it.
 *
 * <p>The queue is an HTB class, because not every kernel has netem. It adds so much overhead to each frame that the frame's
 * own length hardly matters.
 */
public final class SlowLane implements AutoCloseable {

    private static final String TABLE = "bridge lanes";
    private static final int FRAME_BYTES = 60_000;
    private static final Pattern SENT = Pattern.compile("Sent \\d+ bytes (\\d+) pkt");

    private final String namespace;
    private final List<String> ports;

    private SlowLane(String namespace, List<String> ports) {
        this.namespace = namespace;
        this.ports = ports;
    }

    /**
     * Starts to delay frames.
     *
     * @param namespace the switch's network namespace
     * @param percent the share of frames on these paths to delay, chosen at random
     * @param interval the time between two frames that leave a queue, in whole milliseconds
     */
    static SlowLane make(String namespace, List<Cut.Way> ways, int percent, Duration interval) {
        SlowLane lane = new SlowLane(
                namespace, ways.stream().map(Cut.Way::out).distinct().toList());
        long bytesPerSecond = FRAME_BYTES * 1_000L / interval.toMillis();
        for (String port : lane.ports) {
            lane.tc("qdisc add dev %s root handle 1: htb".formatted(port));
            lane.tc("class add dev %s parent 1: classid 1:1 htb rate %dbps overhead %d burst 1 cburst 1 quantum 1500"
                    .formatted(port, bytesPerSecond, FRAME_BYTES));
        }
        List<String> lines = new ArrayList<>();
        lines.add("add table " + TABLE);
        lines.add("add chain %s slow { type filter hook forward priority 0; }".formatted(TABLE));
        for (Cut.Way way : ways) {
            lines.add("add rule %s slow iifname %s oifname %s %smeta priority set 1:1"
                    .formatted(TABLE, way.in(), way.out(), Cut.chosen(percent)));
        }
        NetworkCommand.nft(namespace, lines.toArray(String[]::new));
        return lane;
    }

    /** Returns the number of frames that have left the queues. */
    public long passed() {
        return ports.stream()
                .flatMap(port -> SENT.matcher(tc("-s class show dev " + port)).results())
                .mapToLong(sent -> Long.parseLong(sent.group(1)))
                .sum();
    }

    /** Stops delaying frames. Frames that are still queued are lost. */
    @Override
    public void close() {
        NetworkCommand.nft(namespace, "delete table " + TABLE);
        ports.forEach(port -> tc("qdisc del dev %s root".formatted(port)));
    }

    private String tc(String words) {
        return ip("netns exec %s tc %s", namespace, words);
    }
}
