package io.tidemark.scenarios.month;

import java.util.Comparator;

/** A queue of a topic on one broker. */
record Queue(String broker, String topic, int id) implements Comparable<Queue> {

    private static final Comparator<Queue> ORDER =
            Comparator.comparing(Queue::topic).thenComparing(Queue::broker).thenComparing(Queue::id);

    @Override
    public int compareTo(Queue other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return broker + "/" + topic + "/" + id;
    }
}
