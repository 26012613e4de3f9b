package io.tidemark.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.RowKey;
import org.junit.jupiter.api.Test;

class FormatLevelTest {

    @Test
    void namesOfTheFirstReleaseNeedLevelOne() {
        String longest = RowKey.of("broker.example", "%RETRY%" + "t".repeat(248), "g".repeat(120));

        assertThat(FormatLevel.ofRow(longest)).isEqualTo(1);
    }

    @Test
    void allOtherNamesNeedLevelTwo() {
        assertThat(FormatLevel.ofRow("%RETRY%billing+orders@billing")).isEqualTo(2);
        assertThat(FormatLevel.ofRow("rmq_sys_REVIVE_LOG_eu.prod@group")).isEqualTo(2);
        assertThat(FormatLevel.ofRow("orders@" + "g".repeat(121))).isEqualTo(2);
        assertThat(FormatLevel.ofRow("%DLQ%" + "t".repeat(251) + "@billing")).isEqualTo(2);
    }

    @Test
    void levelOfATableOnlyRises() {
        OffsetTable table = new OffsetTable();

        table.apply(1, 1, 0, editor -> editor.raiseFormatLevel(2));
        table.apply(2, 1, 0, editor -> editor.raiseFormatLevel(1));

        assertThat(table.summary().formatLevel()).isEqualTo(2);
    }

    @Test
    void builtTableHasTheLevelThatItsNamesNeed() {
        OffsetTable.Builder builder = new OffsetTable.Builder();
        builder.put("%RETRY%billing+orders@billing", 0, 3);
        builder.put("orders@billing", 0, 120);

        assertThat(builder.build(1, 1, 1, 1).summary().formatLevel()).isEqualTo(2);
    }

    @Test
    void unsupportedLevelIsRejected() {
        assertThatThrownBy(() -> OffsetTable.empty(FormatLevel.NEWEST + 1))
                .hasMessage("formatLevel=6, expected 1 to 5");
    }
}
