import com.alipay.sofa.jraft.rhea.client.DefaultRheaKVStore;
import com.alipay.sofa.jraft.rhea.options.configured.MultiRegionRouteTableOptionsConfigured;
import com.alipay.sofa.jraft.rhea.options.configured.PlacementDriverOptionsConfigured;
import com.alipay.sofa.jraft.rhea.options.configured.RheaKVStoreOptionsConfigured;
import com.alipay.sofa.jraft.rhea.storage.KVEntry;
import io.tidemark.bench.peer.ClosedLoop;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends puts, gets or lists of puts to RheaKV through its own client, which batches them. {@code Work.runLoad} describes the arguments.
 */
public final class RheaKvLoad {

    private static final int KEYS = 8_000;
    private static final long DEFAULT_REGION = -1;

    private static long next;

    private RheaKvLoad() {}

    public static void main(String[] arguments) throws Exception {
        DefaultRheaKVStore store = new DefaultRheaKVStore();
        boolean started = store.init(RheaKVStoreOptionsConfigured.newConfigured()
                .withClusterName("load")
                .withOnlyLeaderRead(!arguments[4].equals("follower-read"))
                .withPlacementDriverOptions(PlacementDriverOptionsConfigured.newConfigured()
                        .withFake(true)
                        .withRegionRouteTableOptionsList(MultiRegionRouteTableOptionsConfigured.newConfigured()
                                .withInitialServerList(DEFAULT_REGION, arguments[3])
                                .config())
                        .config())
                .config());
        if (!started) {
            throw new IllegalStateException("RheaKV's client could not be started");
        }
        awaitLeader(store);
        boolean reads = arguments[4].endsWith("read");
        int positions = Integer.parseInt(arguments[5]);
        System.out.println(ClosedLoop.run(
                        Integer.parseInt(arguments[0]),
                        Duration.ofSeconds(Long.parseLong(arguments[1])),
                        Duration.ofSeconds(Long.parseLong(arguments[2])),
                        slot -> reads ? store.get(key(next++ % KEYS), true) : put(store, slot, positions))
                .toLine());
        System.exit(0);
    }

    private static CompletableFuture<?> put(DefaultRheaKVStore store, int slot, int positions) {
        if (positions == 1) {
            return store.put(key(next % KEYS), bytes(Long.toString(next++)));
        }
        List<KVEntry> puts = new ArrayList<>(positions);
        for (int i = 0; i < positions; i++) {
            puts.add(new KVEntry(key(slot * positions + i), bytes(Long.toString(next++))));
        }
        return store.put(puts);
    }

    private static byte[] key(long number) {
        return bytes("load@group/" + number);
    }

    private static void awaitLeader(DefaultRheaKVStore store) throws Exception {
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (true) {
            try {
                if (store.put(bytes("first"), bytes("0")).get(10, TimeUnit.SECONDS)) {
                    return;
                }
            } catch (ExecutionException | TimeoutException e) {
                if (System.nanoTime() - until > 0) {
                    throw e;
                }
            }
            Thread.sleep(200);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
