package io.tidemark.server.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.table.Claim;
import io.tidemark.table.Claimant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerStatesTest {

    private static Claim claim(String broker) {
        Claimant claimant = new Claimant(3, "10.0.0.7:10911", 99, true);
        return new Claim(broker, 41, claimant, 8, 50_000, new Claim.Progress(1, 2, 7, 4), 5, 0);
    }

    @ParameterizedTest
    @CsvSource({"49000, 0, true", "59999, 9999, true", "60000, 10000, false"})
    void aBrokerIsDetachedAfterTenSecondsWithoutAWrite(long nowMillis, long ageMillis, boolean attached) {
        assertThat(BrokerStates.of(List.of(claim("b")), new BrokerNames(""), nowMillis))
                .containsExactly(new Broker("b", false, attached, "10.0.0.7:10911", 3, true, 41, ageMillis, 4, 5));
    }

    @Test
    void theDefaultBrokerIsListedAndSortedByItsConfiguredName() {
        List<Broker> brokers = BrokerStates.of(List.of(claim(""), claim("a"), claim("c")), new BrokerNames("b"), 0);

        assertThat(brokers).extracting(Broker::broker).containsExactly("a", "b", "c");
        assertThat(brokers).extracting(Broker::defaultBroker).containsExactly(false, true, false);
    }
}
