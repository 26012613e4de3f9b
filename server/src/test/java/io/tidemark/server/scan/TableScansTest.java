package io.tidemark.server.scan;

import static io.tidemark.core.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.tidemark.core.protocol.RequestCode.QUERY_TOPICS_BY_CONSUMER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.ListBrokerRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.RequestFixture;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** How requests share readings of the whole table, and how many may. */
class TableScansTest extends RequestFixture {

    private static final int SCANS_MAX = 64;
    private static final int LARGE_MAX = 4;
    private static final int ROW_READS_MAX = 32;

    private RemotingCommand route() {
        return served.request(GET_ROUTEINFO_BY_TOPIC, ExtFields.of("topic", "orders"));
    }

    private RemotingCommand topics() {
        return served.request(QUERY_TOPICS_BY_CONSUMER, ExtFields.of("group", "group"));
    }

    @Test
    void queuedRequestsShareTheNextScan() throws Exception {
        Runnable release = served.store.hold();
        for (int i = 0; i < 10; i++) {
            client.send(route());
        }
        // This completes after the others have arrived.
        client.send(served.request(0x7FFF, ExtFields.EMPTY));
        assertThat(client.receive().code()).isEqualTo(3);
        release.run();
        for (int i = 0; i < 10; i++) {
            assertThat(client.receive().code()).isZero();
        }

        assertThat(served.store.reads()).containsExactly(ReadConsistency.LINEARIZABLE, ReadConsistency.LINEARIZABLE);
    }

    /** A scan sees what was committed before its request arrived, even if another scan was then in progress. */
    @Test
    void scanSeesCommitsMadeBeforeItsRequest() throws Exception {
        Runnable release = served.store.hold();
        client.send(topics());
        client.send(served.commit(0, 1));
        client.send(topics());
        release.run();

        List<RemotingCommand> responses = List.of(client.receive(), client.receive(), client.receive());

        RemotingCommand last = responses.stream()
                .filter(response -> response.body().length > 0)
                .max((one, other) -> Integer.compare(one.opaque(), other.opaque()))
                .orElseThrow();
        assertThat(new String(last.body(), UTF_8)).contains("\"topic\"");
    }

    @Test
    void queuedScansAreLimitedAndPermitsReleased() throws Exception {
        for (int round = 0; round < 2; round++) {
            Runnable release = served.store.hold();
            for (int i = 0; i < SCANS_MAX; i++) {
                client.send(route());
            }
            assertThat(client.call(route()).code()).isEqualTo(2);
            release.run();
            for (int i = 0; i < SCANS_MAX; i++) {
                assertThat(client.receive().code()).isZero();
            }
        }
    }

    @Test
    void largeResponsesHaveALowerLimitThanSmallOnes() throws Exception {
        Runnable release = served.store.hold();
        for (int i = 0; i < LARGE_MAX; i++) {
            client.send(topics());
        }
        RemotingCommand busy = client.call(topics());
        assertThat(busy.code()).isEqualTo(2);
        assertThat(busy.extFields().get("errorKind")).isEqualTo("BUSY");
        client.send(route());
        release.run();
        for (int i = 0; i < LARGE_MAX + 1; i++) {
            assertThat(client.receive().code()).isZero();
        }
        assertThat(client.call(topics()).code()).isZero();
    }

    /** What several collect at once would not fit the memory that is set aside for them. */
    @Test
    void eachLargeResponseGetsItsOwnScan() throws Exception {
        Runnable release = served.store.hold();
        for (int i = 0; i < LARGE_MAX; i++) {
            client.send(topics());
        }
        client.send(served.request(0x7FFF, ExtFields.EMPTY));
        assertThat(client.receive().code()).isEqualTo(3);
        release.run();
        for (int i = 0; i < LARGE_MAX; i++) {
            assertThat(client.receive().code()).isZero();
        }

        assertThat(served.store.reads()).hasSize(LARGE_MAX);
    }

    @Test
    void queuedRequestsFailTogetherWithAScanThatFoundNoLeader() throws Exception {
        Runnable release = served.store.hold();
        client.send(route());
        client.send(route());
        client.send(served.request(0x7FFF, ExtFields.EMPTY));
        assertThat(client.receive().code()).isEqualTo(3);
        served.store.failWith(new StoreFailure(FailureKind.UNAVAILABLE, "no leader"));
        release.run();

        assertThat(client.receive().extFields().get("errorKind")).isEqualTo("UNAVAILABLE");
        assertThat(client.receive().extFields().get("errorKind")).isEqualTo("UNAVAILABLE");
        assertThat(served.store.reads()).hasSize(1);
    }

    @Test
    void aStoreThatThrowsFailsTheRequestAndNotTheNextOne() throws Exception {
        served.store.throwing(new IllegalStateException("broken"));
        RemotingCommand failed = client.call(route());
        served.store.throwing(null);

        assertThat(failed.code()).isEqualTo(1);
        assertThat(failed.extFields().get("errorKind")).isEqualTo("INTERNAL");
        assertThat(client.call(route()).code()).isZero();
    }

    @Test
    void listsOfBrokersCountAsLargeScans() throws Exception {
        assertLimited(LARGE_MAX, () -> served.request(RequestCode.LIST_BROKERS, ExtFields.EMPTY));
    }

    @Test
    void readsOfOneRowAreLimited() throws Exception {
        BrokerSession.upgraded(served);
        ExtFields fields = new ListBrokerRequestHeader("b", "", "t@g").toFields();
        assertLimited(ROW_READS_MAX, () -> served.request(RequestCode.LIST_BROKER_OFFSETS, fields));
    }

    /** The second round shows that the permits are released. */
    private void assertLimited(int limit, Supplier<RemotingCommand> request) throws Exception {
        for (int round = 0; round < 2; round++) {
            Runnable release = served.store.hold();
            for (int i = 0; i < limit; i++) {
                client.send(request.get());
            }
            assertThat(client.call(request.get()).extFields().get("errorKind")).isEqualTo("BUSY");
            release.run();
            for (int i = 0; i < limit; i++) {
                assertThat(client.receive().code()).isZero();
            }
        }
    }
}
