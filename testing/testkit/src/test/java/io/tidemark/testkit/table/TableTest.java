package io.tidemark.testkit.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class TableTest {

    private final Table table = new Table().left("").right("duplicates").left("note");

    @Test
    void markdownMarksAlignmentAndEscapesPipes() {
        table.row("stock", 2350, "a|b");
        table.row(List.of("plug-in", 39, ""));

        assertThat(table.markdown())
                .containsExactly(
                        "| | duplicates | note |",
                        "| --- | ---: | --- |",
                        "| stock | 2350 | a\\|b |",
                        "| plug-in | 39 | |");
    }

    @Test
    void textPadsEachColumnToItsLongestCell() {
        table.row("stock", 2350, "a|b");
        table.row("plug-in", 39, "");

        assertThat(table.text())
                .containsExactly("         duplicates  note", "stock          2350  a|b", "plug-in          39");
    }

    @Test
    void rejectsARowWithTheWrongNumberOfCells() {
        assertThatThrownBy(() -> table.row("stock", 2350)).hasMessage("cells=[stock, 2350], expected 3 cells");
    }

    @Test
    void numbersAreRoundedAndGrouped() {
        assertThat(Table.number(1234.56, 1)).isEqualTo("1,234.6");
        assertThat(Table.number(7, 0)).isEqualTo("7");
    }
}
