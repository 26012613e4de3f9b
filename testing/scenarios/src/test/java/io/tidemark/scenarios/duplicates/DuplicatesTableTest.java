package io.tidemark.scenarios.duplicates;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.scenarios.duplicates.DuplicatesTable.Kill;
import io.tidemark.scenarios.run.BrokerKind;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DuplicatesTableTest {

    @Test
    void cellsHaveMedianAndRangeUnderTheirKindOfBroker() {
        DuplicatesTable table = new DuplicatesTable();
        table.add(
                Failure.CONTROLLER,
                Map.of(
                        BrokerKind.PLUGIN, kills(7),
                        BrokerKind.TUNED, kills(40, 10, 20, 30),
                        BrokerKind.STOCK, kills(2_200, 200, 700)));

        assertThat(table.lines().stream().map(line -> List.of(line.strip().split(" {2,}"))))
                .containsExactly(
                        List.of("messages consumed twice", "stock", "tuned stock", "Tidemark"),
                        List.of("controller switch-over", "700 (200 to 2,200)", "25 (10 to 40)", "7"),
                        List.of("skipped", "0", "0", "0"),
                        List.of("at messages/s", "200", "200", "200"));
    }

    @Test
    void kindThatDidNotRunHasNoColumn() {
        DuplicatesTable table = new DuplicatesTable();
        table.add(Failure.CONTROLLER, Map.of(BrokerKind.PLUGIN, kills(7), BrokerKind.STOCK, kills(900)));
        table.add(Failure.POWER_CUT, Map.of(BrokerKind.PLUGIN, kills(3), BrokerKind.STOCK, kills(400)));

        assertThat(table.lines().stream().map(line -> List.of(line.strip().split(" {2,}"))))
                .containsSubsequence(
                        List.of("messages consumed twice", "stock", "Tidemark"),
                        List.of("controller switch-over", "900", "7"),
                        List.of("power cut of a single broker", "400", "3"));
    }

    @Test
    void ratesThatDifferByMoreThanAFifthAreFlagged() {
        DuplicatesTable table = new DuplicatesTable();
        table.add(
                Failure.CONTROLLER,
                Map.of(BrokerKind.PLUGIN, List.of(new Kill(5, 0, 159)), BrokerKind.STOCK, kills(1_133)));

        assertThat(table.lines()).last().asString().startsWith("NOT COMPARABLE");
    }

    private static List<Kill> kills(long... repeated) {
        return LongStream.of(repeated).mapToObj(each -> new Kill(each, 0, 200)).toList();
    }
}
