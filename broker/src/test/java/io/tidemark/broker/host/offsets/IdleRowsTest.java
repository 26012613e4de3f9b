package io.tidemark.broker.host.offsets;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.table.TableCopy;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class IdleRowsTest {
    private long seconds;
    private final ObservedTable table = new ObservedTable(
            new Object(), Map.of("a@g", row(1), "b@g", row(1)), () -> TimeUnit.SECONDS.toNanos(seconds));

    private static ConcurrentMap<Integer, Long> row(long offset) {
        return new ConcurrentHashMap<>(Map.of(0, offset));
    }

    @Test
    void onlyALookupByRocketMqMakesARowUsed() {
        BrokerOffsets.Changes changes = table.changes();
        assertEquals(table.view.get("a@g"), table.get("b@g"));
        for (; seconds <= 16; seconds++) {
            assertEquals(Set.of("b@g"), changes.take());
        }
        for (; seconds < 60; seconds++) {
            assertEquals(Set.of(), changes.take());
        }
        assertNull(changes.take());
    }

    @Test
    void aCopyThatSkipsIdleRowsFindsWhatAFullScanFinds() {
        Random random = new Random(1);
        List<TableCopy> copies =
                List.of(TableCopy.of(offsets(table::changes)), TableCopy.of(offsets(() -> () -> null)));
        for (long step = 0; step < 50_000; step++) {
            String name = "t" + random.nextInt(40) + "@g";
            switch (random.nextInt(30)) {
                case 0 -> table.put(name, row(step));
                case 1 -> table.putIfAbsent(name, row(step));
                case 2 ->
                    requireNonNull(table.computeIfAbsent(name, absent -> row(0)))
                            .put(1, step);
                case 3 -> table.putAll(Map.of(name, row(step)));
                case 4 -> table.entrySet().removeIf(row -> row.getKey().equals(name));
                case 5 -> copies.forEach(copy -> copy.resendRow(name));
                case 6 -> copies.forEach(copy -> copy.resend(name, Set.of(0)));
                case 7 -> copies.forEach(copy -> copy.set(name, 0, 7L));
                case 8 -> copies.forEach(copy -> copy.put(name, new TreeMap<>()));
                case 9, 10, 11 ->
                    Objects.requireNonNullElse(table.get(name), row(0)).put(0, step);
                case 12 -> seconds += random.nextInt(20);
                case 13, 14, 15, 16 -> seconds++;
                case 17, 18 ->
                    assertEquals(copies.get(1).countChanges(), copies.get(0).countChanges(), "step " + step);
                default ->
                    assertEquals(
                            copies.get(1).takeChanges().keySet(),
                            copies.get(0).takeChanges().keySet(),
                            "step " + step);
            }
        }
    }

    /** A copy calls only these two methods. */
    private BrokerOffsets offsets(Supplier<BrokerOffsets.Changes> changes) {
        return (BrokerOffsets) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {BrokerOffsets.class},
                (proxy, method, arguments) -> method.getName().equals("rows") ? table.view : changes.get());
    }
}
