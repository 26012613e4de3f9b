package io.tidemark.broker.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.core.offset.RowKey;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrokerNameTest {
    @Test
    void ignoresBlanksAfterTheValue() {
        assertThat(BrokerName.inTidemark("broker-a \t")).isEqualTo("broker-a");
    }

    @Test
    void namesTheValueAndTheRemedy() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BrokerName.inTidemark(" "))
                .withMessageContainingAll("brokerName=\" \"", "Use 1 to 127");
    }

    @Test
    void acceptsTheSameNamesAsANode() {
        List<String> names = new ArrayList<>(List.of("b".repeat(127), "b".repeat(128)));
        for (char c = 0; c < 300; c++) {
            names.add("a" + c + "b");
        }
        for (String name : names) {
            boolean storable = catchThrowable(() -> RowKey.requireBroker(name)) == null;
            boolean accepted = catchThrowable(() -> BrokerName.inTidemark(name)) == null;
            assertThat(accepted).as(name).isEqualTo(storable);
        }
    }
}
