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
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BrokerBacklogTest {

    @Test
    void aTimeoutNamesTheBrokerThatIsFurthestBehind() throws Exception {
        List<Broker> brokers = List.of(broker("a", true, 9_000), broker("b", true, 12_000), broker("c", true, 0));

        assertThat(behind(brokers, Set.of("a", "b", "c"))).contains("b");
    }

    @Test
    void aBrokerThatDetachesIsStillAwaitedButOthersAreNot() throws Exception {
        List<Broker> brokers = List.of(broker("a", false, 9_000), broker("b", true, 16_000), broker("c", true, 10));

        assertThat(behind(brokers, Set.of("a"))).contains("a");
        assertThat(behind(brokers, Set.of("c"))).isEmpty();
    }

    @Test
    void nearTheLimitOfAllClaimsABrokerMustConfirmEveryChange() throws Exception {
        List<Broker> brokers = IntStream.range(0, 40)
                .mapToObj(i -> broker("b" + i, true, i == 0 ? 0 : 5_000))
                .toList();

        assertThat(behind(brokers, Set.of("b1"))).contains("b1");
        assertThat(behind(brokers, Set.of("b0"))).isEmpty();
    }

    private static Broker broker(String name, boolean attached, long unseenChanges) {
        return new Broker(name, false, attached, "10.0.0.7:10911", 1, false, 41, 0, 0, unseenChanges);
    }

    private static Optional<String> behind(List<Broker> brokers, Set<String> awaited) throws Exception {
        try (TableNode node = new TableNode();
                TidemarkClient client =
                        TidemarkClient.builder().servers(node.address()).build()) {
            node.lists(brokers.toArray(Broker[]::new));
            return BrokerBacklog.awaitSpace(client, awaited, Duration.ZERO).map(BrokerStatus::name);
        }
    }
}
