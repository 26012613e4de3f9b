package io.tidemark.scenarios.duplicates;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.scenarios.run.BrokerKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DuplicatesTableTest {

    @Test
    void cellsHaveMedianAndRangeUnderTheirKindOfBroker() {
        DuplicatesTable table = new DuplicatesTable();
        table.add(
                Failure.CONTROLLER,
                Map.of(
                        BrokerKind.PLUGIN, List.of(7),
                        BrokerKind.TUNED, List.of(40, 10, 20, 30),
                        BrokerKind.STOCK, List.of(2_200, 200, 700)));

        assertThat(table.lines().stream().map(line -> List.of(line.split(" {2,}"))))
                .containsExactly(
                        List.of("messages consumed twice", "stock", "tuned stock", "Tidemark"),
                        List.of("controller switch-over", "700 (200 to 2,200)", "25 (10 to 40)", "7"));
    }

    @Test
    void kindThatDidNotRunHasNoColumn() {
        DuplicatesTable table = new DuplicatesTable();
        table.add(Failure.CONTROLLER, Map.of(BrokerKind.PLUGIN, List.of(7), BrokerKind.STOCK, List.of(900)));
        table.add(Failure.POWER_CUT, Map.of(BrokerKind.PLUGIN, List.of(3), BrokerKind.STOCK, List.of(400)));

        assertThat(table.lines().stream().map(line -> List.of(line.split(" {2,}"))))
                .containsExactly(
                        List.of("messages consumed twice", "stock", "Tidemark"),
                        List.of("controller switch-over", "900", "7"),
                        List.of("power cut of a single broker", "400", "3"));
    }
}
