package io.tidemark.broker.lag;

import io.tidemark.broker.wire.QueueReport;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports the broker's topics and groups, so that nodes can reject a change of others. Belongs to the thread {@code tidemark-report}. */
final class CatalogReporter {

    private final Queues queues;
    private long reportedHash;

    CatalogReporter(Queues queues) {
        this.queues = queues;
    }

    void addTo(QueueReport report) {
        // Taken first, so that a change during the report causes another.
        reportedHash = hash();
        Map<String, Integer> topics = new HashMap<>();
        queues.topics().stream().filter(CatalogReporter::isName).forEach(topic -> topics.put(topic, count(topic)));
        Set<String> groups = queues.groups();
        report.catalog(
                topics,
                groups == null
                        ? null
                        : groups.stream().filter(CatalogReporter::isName).collect(Collectors.toSet()));
    }

    /** Whether a topic, its number of queues or a group has changed since the last report. */
    boolean hasChanged() {
        return hash() != reportedHash;
    }

    private long hash() {
        Set<String> groups = queues.groups();
        long hash = groups == null ? -1 : groups.hashCode();
        for (String topic : queues.topics()) {
            hash += (topic.hashCode() | 1L << Integer.SIZE) * (count(topic) + 1L);
        }
        return hash;
    }

    private int count(String topic) {
        return Math.max(0, Math.max(queues.readable(topic), queues.writable(topic)));
    }

    /** A row's key cannot have other names, and nodes would reject the whole report. */
    private static boolean isName(String name) {
        return !name.isEmpty() && name.indexOf('@') < 0;
    }
}
