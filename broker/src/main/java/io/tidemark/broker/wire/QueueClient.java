package io.tidemark.broker.wire;

import org.jspecify.annotations.Nullable;

/** The consumer that has a queue, as a queue report names it. Either part is "" if it is unknown. Immutable. */
public final class QueueClient {
    static final int LENGTH_MAX = 255;

    public final String id;
    public final String address;

    public QueueClient(String id, String address) {
        this.id = shortened(id);
        this.address = shortened(address);
    }

    private static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), LENGTH_MAX));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof QueueClient
                && id.equals(((QueueClient) other).id)
                && address.equals(((QueueClient) other).address);
    }

    @Override
    public int hashCode() {
        return 31 * id.hashCode() + address.hashCode();
    }
}
