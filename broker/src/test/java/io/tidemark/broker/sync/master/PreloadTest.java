package io.tidemark.broker.sync.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.RulesFixture;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.term.ServedOffsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreloadTest extends RulesFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            table        | own | stored | how     | offset | taken | version | stamp
            1:9          | 100 | 200    | -       | 200    | 1     | 2:19    | 7
            1:9          | 200 | 100    | -       | 100    | 1     | 2:19    | 7
            1:9          | 200 | 100    | touched | 200    | 0     | 2:19    | 8
            1:9          | 100 | 950    | -       | 100    | 0     | 2:19    | 7
            1:9          | 100 | 200    | held    | 100    | 0     | 2:19    | 8
            1:9          | 100 |        | -       | -1     | 0     | 2:19    | 7
            1:9          | 100 |        | touched | 100    | 0     | 2:19    | 8
            3:30 same    | 100 | 200    | -       | 200    | 1     | 2:19    | 7
            3:30 same    | 200 | 100    | -       | 200    | 0     | 3:30    | 7
            3:30         | 100 | 200    | -       | 100    | 0     | 3:30    | 8
            1:9 replaced | 100 | 100    | -       | 100    | 0     | 1:9     | 8
            """)
    void takesWhatIsLaterAndRecordsIt(
            String table,
            long own,
            @Nullable Long stored,
            String how,
            long offset,
            int taken,
            String version,
            long stamp) {
        broker.commit(ROW, 0, own);
        Evidence evidence = evidence(claim(Evidence.Log.SAME), table);
        context.store.mark.replace(context.store.mark.read(), evidence.own);
        Origin origin = new Origin(context.store, broker.end, () -> {});
        if (how.equals("touched")) {
            context.store.touched.add(ROW, 0);
        }
        StoredState state = new StoredState(
                evidence.claim, 1, stored == null ? Map.of() : Map.of(ROW, row(ROW, stored, how.equals("held"))));

        assertThat(new Preload(context.store, origin, new ServedOffsets(context.store), evidence).run(state))
                .isEqualTo(taken);

        assertThat(broker.offset(ROW, 0)).isEqualTo(offset);
        assertThat(origin.table.changes()).isEmpty();
        assertThat(text(origin.state.version)).isEqualTo(version);
        assertThat(context.store.mark.read().stamps.of(Stamps.bucket(ROW))).isEqualTo(stamp);
    }
}
