import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.tidemark.bench.peer.ClosedLoop;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Sends puts, gets or transactions of puts to etcd through jetcd. {@code Work.runLoad} describes the arguments.
 */
public final class EtcdLoad {

    private static final int KEYS = 8_000;

    private static long next;

    private EtcdLoad() {}

    public static void main(String[] arguments) throws Exception {
        try (Client client = Client.builder().endpoints(arguments[3]).build()) {
            KV store = client.getKVClient();
            boolean reads = arguments[4].endsWith("read");
            int positions = Integer.parseInt(arguments[5]);
            System.out.println(ClosedLoop.run(
                            Integer.parseInt(arguments[0]),
                            Duration.ofSeconds(Long.parseLong(arguments[1])),
                            Duration.ofSeconds(Long.parseLong(arguments[2])),
                            slot -> reads ? store.get(key(next++ % KEYS)) : put(store, slot, positions))
                    .toLine());
        }
        System.exit(0);
    }

    private static CompletableFuture<?> put(KV store, int slot, int positions) {
        if (positions == 1) {
            return store.put(key(next % KEYS), bytes(Long.toString(next++)));
        }
        Op[] puts = new Op[positions];
        for (int i = 0; i < positions; i++) {
            puts[i] = Op.put(key(slot * positions + i), bytes(Long.toString(next++)), PutOption.DEFAULT);
        }
        return store.txn().Then(puts).commit();
    }

    private static ByteSequence key(long number) {
        return bytes("load@group/" + number);
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}
