package io.tidemark.dist.image;

import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Commits with the Java client. Each commit creates a position, so no later commit can hide a lost one. */
final class DirectLoad implements Load {

    private static final int KEYS_PER_READ = 1000;

    private final TidemarkClient client;
    private int acknowledged;

    private DirectLoad(TidemarkClient client) {
        this.client = client;
    }

    public static void main(String[] servers) throws Exception {
        try (TidemarkClient client = TidemarkClient.builder().servers(servers).build()) {
            new DirectLoad(client).run(System.out);
        }
    }

    @Override
    public void commit() throws TidemarkException {
        client.commit(new Position(key(acknowledged), acknowledged));
        acknowledged++;
    }

    @Override
    public void verify() throws TidemarkException {
        for (int first = 0; first < acknowledged; first += KEYS_PER_READ) {
            List<PositionKey> keys = IntStream.range(first, Math.min(acknowledged, first + KEYS_PER_READ))
                    .mapToObj(DirectLoad::key)
                    .toList();
            List<Optional<Long>> stored = client.fetchAll(keys).offsets();
            for (int i = 0; i < keys.size(); i++) {
                if (!stored.get(i).equals(Optional.of((long) first + i))) {
                    throw new AssertionError(keys.get(i) + " was acknowledged, but has " + stored.get(i));
                }
            }
        }
    }

    private static PositionKey key(int number) {
        return PositionKey.of("direct", "topic" + number, "load", 0);
    }
}
