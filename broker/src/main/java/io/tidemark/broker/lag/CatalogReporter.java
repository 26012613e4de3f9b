package io.tidemark.broker.lag;

import io.tidemark.broker.wire.CatalogReport;
import io.tidemark.broker.wire.QueueReport;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Reports what a node must know of the broker to check an operator's change. Belongs to the thread {@code tidemark-report}. */
final class CatalogReporter {

    /** How long a report may look up the topics that a node has asked about. The node waits 2.5 s in all. */
    private static final long LOOKUP_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(700);

    private final Queues queues;
    private final LongSupplier nanoClock;
    private long reportedHash;

    CatalogReporter(Queues queues, LongSupplier nanoClock) {
        this.queues = queues;
        this.nanoClock = nanoClock;
    }

    void addTo(QueueReport report, Collection<String> asked) {
        // Taken first, so that a change during the report causes another.
        reportedHash = hash();
        Map<String, Integer> topics = new HashMap<>();
        names(queues.topics()).forEach(topic -> topics.put(topic, count(topic)));
        Set<String> broadcasting = names(queues.groupsWith(Subscriber.Style.BROADCASTING));
        Set<String> pulling = names(queues.groupsWith(Subscriber.Style.PULL));
        pulling.removeAll(broadcasting);
        CatalogReport catalog = new CatalogReport(topics, names(queues.groups()), pulling, broadcasting);
        long startedNanos = nanoClock.getAsLong();
        for (String topic : names(asked)) {
            if (nanoClock.getAsLong() - startedNanos < LOOKUP_NANOS_MAX) {
                addFacts(catalog, topic);
            }
        }
        report.catalog(catalog);
    }

    private void addFacts(CatalogReport catalog, String topic) {
        int count = Math.min(count(topic), QueueReport.QUEUE_IDS);
        catalog.topic(topic, queues.route(topic), count);
        for (int queueId = 0; queueId < count; queueId++) {
            long end = queues.end(topic, queueId);
            long oldest = Math.max(0, queues.localStart(topic, queueId));
            catalog.queue(queueId, end, oldest, oldest < end ? queues.storeMillis(topic, queueId, oldest) : -1);
        }
    }

    /** Whether a topic, its number of queues, a group or its kind of consumers has changed since the last report. */
    boolean hasChanged() {
        return hash() != reportedHash;
    }

    private long hash() {
        long hash = queues.groups().hashCode()
                + 31L * queues.groupsWith(Subscriber.Style.PULL).hashCode()
                + 961L * queues.groupsWith(Subscriber.Style.BROADCASTING).hashCode();
        for (String topic : queues.topics()) {
            hash += (topic.hashCode() | 1L << Integer.SIZE) * (count(topic) + 1L);
        }
        return hash;
    }

    private int count(String topic) {
        return Math.max(0, Math.max(queues.readable(topic), queues.writable(topic)));
    }

    /** A row's key cannot have other names, and nodes would reject the whole report. */
    private static Set<String> names(Collection<String> texts) {
        return texts.stream()
                .filter(name -> !name.isEmpty() && name.indexOf('@') < 0)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
