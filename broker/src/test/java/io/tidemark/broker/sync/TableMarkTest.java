package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.lineage.TableMark;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class TableMarkTest {
    private static final String ROW = "orders@billing";

    private final FakeBroker broker = new FakeBroker();
    private final TableMark mark = new TableMark(broker.offsets(), new SystemEnvironment(new RecordedLog()));

    @Test
    void aReaderOfTheRowNeverSeesALaterChange() {
        mark.branchMerged(1, 0, 1, 0, Stamps.NONE);
        Map<Integer, Long> beingSaved = Objects.requireNonNull(broker.table.get(TableMark.ROW));
        Map<Integer, Long> before = Map.copyOf(beingSaved);

        mark.advance();
        mark.renewAndAdvance(bucket -> true);

        assertThat(beingSaved).isEqualTo(before);
        assertThat(broker.table.get(TableMark.ROW)).isNotEqualTo(before);
    }

    @Test
    void aComparisonThatOutlastsACopyRecordsNoReset() {
        mark.branchMerged(1, 0, 1, 0, Stamps.NONE);
        FakeBroker oldMaster = broker.replica();
        mark.branchMerged(2, 0, 1, 0, Stamps.NONE);
        Consumer<String> ofEndedTerm = mark.rewindListener();
        broker.copy(oldMaster.table);
        mark.acceptRow();
        Stamps copied = mark.read().stamps;

        ofEndedTerm.accept(ROW);
        assertThat(mark.read().stamps).isEqualTo(copied);

        mark.rewindListener().accept(ROW);
        assertThat(mark.read().stamps).isNotEqualTo(copied);
    }
}
