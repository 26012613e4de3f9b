package io.tidemark.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.TableNode;
import io.tidemark.client.BrokerStatus;
import io.tidemark.client.TidemarkClient;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BrokerBacklogTest {

    @Test
    void aTimeoutNamesTheBrokerThatIsFurthestBehind() throws Exception {
        List<Broker> brokers = List.of(broker("a", true, 9_000), broker("b", true, 12_000), broker("c", true, 0));

        assertThat(behind(brokers, Set.of("a", "b", "c"))).contains("b");
    }

    @Test
    void detachedBrokersAndThoseOutsideThePlanAreIgnored() throws Exception {
        List<Broker> brokers = List.of(broker("a", false, 16_000), broker("b", true, 16_000));

        assertThat(behind(brokers, Set.of("a"))).isEmpty();
    }

    @Test
    void manyBrokersShareTheLimitOfAllClaims() throws Exception {
        List<Broker> brokers = IntStream.range(0, 40)
                .mapToObj(i -> broker("b" + i, true, 5_000))
                .toList();

        assertThat(behind(brokers, brokers.stream().map(Broker::broker).collect(Collectors.toSet())))
                .isPresent();
        assertThat(behind(brokers, Set.of("b1", "b2"))).isEmpty();
    }

    private static Broker broker(String name, boolean attached, long unseenChanges) {
        return new Broker(name, false, attached, "10.0.0.7:10911", 1, false, 41, 0, 0, unseenChanges);
    }

    private static Optional<String> behind(List<Broker> brokers, Set<String> inPlan) throws Exception {
        try (TableNode node = new TableNode();
                TidemarkClient client =
                        TidemarkClient.builder().servers(node.address()).build()) {
            node.lists(brokers.toArray(Broker[]::new));
            return BrokerBacklog.awaitSpace(client, inPlan, Duration.ZERO).map(BrokerStatus::name);
        }
    }
}
