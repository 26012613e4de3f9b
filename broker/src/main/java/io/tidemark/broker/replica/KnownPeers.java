package io.tidemark.broker.replica;

import io.tidemark.broker.settings.LineFile;
import io.tidemark.broker.wire.ReplicaReport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The replicas with which this one replicates or has replicated. Nodes forget a vanished slave when they restart, so the
 * broker remembers it, across its own restarts too. Times are from a monotonic clock. Not thread-safe.
 *
 * <p>A connection does not say which replica it belongs to, and a replica can return at any address. So a connection that
 * appears after another has fallen silent takes that one's place.
 */
public final class KnownPeers {
    private final LineFile file;
    private final List<Known> known = new ArrayList<>();

    /** The file's lines; null until it has been read. */
    private @Nullable List<String> saved;

    private static final class Known {
        final String link;
        boolean connected;

        /** When {@link #connected} last changed. */
        long sinceMillis;

        long activity;

        /** When {@link #activity} last changed. RocketMQ keeps the connection of a dead host for another 20 s. */
        long heardMillis = Long.MIN_VALUE;

        boolean isReplacement;

        Known(String link, long nowMillis) {
            this.link = link;
            this.sinceMillis = nowMillis;
        }

        String host() {
            return link.substring(0, link.lastIndexOf(':') + 1);
        }
    }

    /** @param file has one line per peer; it need not exist */
    public KnownPeers(Path file, Consumer<String> warnings) {
        this.file = new LineFile(file, "'tidemark brokers check' may miss a slave that is down", warnings);
    }

    /** Takes the current {@link Replication#peers}, and returns whether a connection has appeared or been lost. */
    boolean update(Map<String, Long> connections, long nowMillis) {
        if (saved == null) {
            saved = file.read(ReplicaReport.ELEMENTS_MAX);
            saved.forEach(link -> known.add(new Known(link, nowMillis)));
        }
        int before = known.size();
        for (String link : connections.keySet()) {
            if (known.stream().noneMatch(peer -> peer.link.equals(link))) {
                known.add(new Known(link, nowMillis));
            }
        }
        boolean changed = false;
        for (int i = 0; i < known.size(); i++) {
            Known peer = known.get(i);
            Long activity = connections.get(peer.link);
            if (activity != null && (!peer.connected || activity != peer.activity)) {
                peer.activity = activity;
                peer.heardMillis = nowMillis;
            }
            if (peer.connected != (activity != null)) {
                peer.connected = activity != null;
                peer.sinceMillis = nowMillis;
                // A peer that returns under its old link takes its own place.
                peer.isReplacement = i < before;
                changed = true;
            }
        }
        dropReplaced();
        save();
        return changed;
    }

    private void dropReplaced() {
        for (Known successor : new ArrayList<>(known)) {
            if (successor.connected && !successor.isReplacement) {
                known.stream()
                        .filter(old -> !old.connected && old.heardMillis <= successor.sinceMillis)
                        .min(Comparator.comparing(old -> !old.host().equals(successor.host())))
                        .ifPresent(old -> {
                            known.remove(old);
                            successor.isReplacement = true;
                        });
            }
        }
    }

    /** Forgets the peers that were lost by this time. */
    void retire(long untilMillis) {
        if (known.removeIf(peer -> !peer.connected && peer.sinceMillis <= untilMillis)) {
            save();
        }
    }

    /** Returns the peers, the connected ones first. */
    List<ReplicaReport.Peer> list(long nowMillis) {
        return known.stream()
                .sorted(Comparator.comparing(peer -> !peer.connected))
                .map(peer -> new ReplicaReport.Peer(peer.link, peer.connected, nowMillis - peer.sinceMillis))
                .collect(Collectors.toList());
    }

    private void save() {
        List<String> links = known.stream().map(peer -> peer.link).collect(Collectors.toList());
        if (!links.equals(saved)) {
            saved = links;
            file.write(links);
        }
    }
}
