package io.tidemark.bench.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.table.Table;
import org.junit.jupiter.api.Test;

class PairedFiguresTest {
    @Test
    void theRatioIsTheMedianOfEachRoundsRatio() {
        PairedFigures figures = new PairedFigures();
        figures.add(1, 2);
        figures.add(2, 8);
        figures.add(3, 3);
        Table table = PairedFigures.table();

        figures.addTo(table, RestartCase.BUSY, "CPU");

        assertThat(table.markdown()).endsWith("| busy | CPU | 2.00 | 3.00 | 0.50 | 0.25 to 1.00 |");
    }
}
