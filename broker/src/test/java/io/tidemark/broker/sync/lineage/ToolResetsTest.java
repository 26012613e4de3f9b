package io.tidemark.broker.sync.lineage;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.wire.Row;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ToolResetsTest {
    private static final String ROW = "orders@billing";
    private static final String LINEAGE = "1 cluster=east store=1:2 seen=3 pop=0 log=a:b, table=c:d, polls=1";
    private static final Map<Integer, Long> TARGETS = Map.of(0, 100L, 70, 90L);

    private final String text =
            ToolResets.NONE.with(ROW, new TreeMap<>(TARGETS)).writeInto(LINEAGE);

    private static Row row(String name, Map<Integer, Long> offsets) {
        return Rows.of(name, false, new TreeMap<>(offsets));
    }

    @Test
    void theFieldKeepsItsFormat() {
        assertThat(text).isEqualTo(LINEAGE + " resets=g6mhi8:6x5kxtvuwilukh:isrq,");
    }

    @Test
    void aReaderThatDoesNotKnowTheFieldReadsAllOthers() {
        assertThat(Lineage.parse(text).format()).isEqualTo(LINEAGE);
    }

    @Test
    void onlyTheListedQueuesWaitAndOnlyAtTheirTargets() {
        ToolResets read = ToolResets.in(text);

        assertThat(read.waitingIn(row(ROW, Map.of(0, 100L, 1, 500L, 70, 90L)))).isEqualTo(TARGETS);
        assertThat(read.waitingIn(row(ROW, Map.of(0, 101L, 70, 90L)))).isEmpty();
        assertThat(read.waitingIn(row(ROW, Map.of(0, 100L)))).isEmpty();
        assertThat(read.waitingIn(row("orders@audit", TARGETS))).isEmpty();
    }

    @Test
    void aRowWithoutTargetsLeavesTheList() {
        assertThat(ToolResets.in(text).with(ROW, new TreeMap<>()).writeInto(text))
                .isEqualTo(LINEAGE);
    }

    @Test
    void theLatestRowsGetTheSpace() {
        ToolResets all = ToolResets.NONE;
        for (int group = 0; group < 100; group++) {
            all = all.with("orders@" + group, new TreeMap<>(TARGETS));
        }
        String full = all.writeInto(LINEAGE);

        assertThat(full).hasSizeLessThanOrEqualTo(Lineage.LENGTH_MAX);
        assertThat(ToolResets.in(full).mayHave("orders@99")).isTrue();
        assertThat(ToolResets.in(full).mayHave("orders@0")).isFalse();
    }
}
