package io.tidemark.bench.peer;

import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Sends commits or linearizable reads through the Java client, with the arguments of {@link Work#runLoad}. */
public final class ClientLoad {

    private ClientLoad() {}

    public static void main(String[] arguments) throws Exception {
        try (TidemarkClient client =
                TidemarkClient.builder().servers(arguments[3]).build()) {
            List<PositionKey> keys = IntStream.range(0, FramesLoad.GROUPS * FramesLoad.QUEUES)
                    .mapToObj(i -> client.key("load", "client-" + i / FramesLoad.QUEUES, i % FramesLoad.QUEUES))
                    .toList();
            client.commitAll(keys.stream().map(key -> new Position(key, 0)).toList());
            boolean reads = arguments[4].equals(Work.READS);
            AtomicLong next = new AtomicLong();
            Speed speed = ClosedLoop.run(
                    Integer.parseInt(arguments[0]),
                    Duration.ofSeconds(Long.parseLong(arguments[1])),
                    Duration.ofSeconds(Long.parseLong(arguments[2])),
                    slot -> {
                        long number = next.incrementAndGet();
                        PositionKey key = keys.get((int) (number % keys.size()));
                        return reads ? client.fetchAsync(key) : client.commitAsync(new Position(key, number));
                    });
            System.out.println(speed.toLine());
        }
    }
}
