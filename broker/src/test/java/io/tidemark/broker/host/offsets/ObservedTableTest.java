package io.tidemark.broker.host.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.lineage.TableMark;
import io.tidemark.broker.sync.lineage.TableState;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObservedTableTest {
    private static final int FLAGS = 5;

    private final Object manager = new Object();
    private final ObservedTable table = new ObservedTable(
            manager, Map.of(TableMark.ROW, new ConcurrentHashMap<>(Map.of(FLAGS, 0L))), System::nanoTime);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyASavedMarkSaysThatThePluginHasStopped(boolean hasFile) {
        if (hasFile) {
            table.onSave(Supplier::get);
        }

        synchronized (manager) {
            assertThat(table.entrySet().iterator().next().getValue()).containsEntry(FLAGS, TableState.STOPPED);
        }
        assertThat(table.entrySet().iterator().next().getValue()).containsEntry(FLAGS, 0L);
    }

    @Test
    void aSaveToRocksDbLeavesOutARowThatIsDeletedMeanwhile() {
        table.put("orders@billing", new ConcurrentHashMap<>());

        synchronized (manager) {
            var saved = table.entrySet().iterator();
            table.remove("orders@billing");

            assertThat(saved).toIterable().extracting(Map.Entry::getKey).containsExactly(TableMark.ROW);
        }
    }
}
