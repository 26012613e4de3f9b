package io.tidemark.server.remoting;

import static io.tidemark.server.remoting.BrokerSession.errorOf;
import static io.tidemark.server.remoting.BrokerSession.rowsOf;
import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static io.tidemark.server.remoting.BrokerSession.upgraded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ClaimResponseHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.WatchResponseHeader;
import io.tidemark.raft.TableChange;
import io.tidemark.server.settings.LimitSettings;
import io.tidemark.server.settings.ListenSettings;
import io.tidemark.table.RowSelection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WatchBrokerTest {

    private static final String BROKER = "broker-b";

    /** The store's limit on waiting watches is 100, which this many full connections exceed. */
    private static final int CONNECTIONS = 8;

    private final List<ServedStore> started = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (ServedStore served : started) {
            served.close();
        }
    }

    private ServedStore start(Duration idle, int connectionRequestsMax, int frameBytesMax) throws ListenException {
        ServedStore served = new ServedStore(new ListenSettings(
                "127.0.0.1",
                0,
                100,
                LimitSettings.NONE,
                idle,
                connectionRequestsMax,
                8 << 20,
                frameBytesMax,
                64 << 20,
                1 << 20,
                1 << 19,
                2,
                Optional.empty()));
        started.add(served);
        return upgraded(served);
    }

    private ServedStore start() throws ListenException {
        return start(Duration.ofMinutes(2), 16_384, 16 << 20);
    }

    private static void reset(ServedStore served, int queueId, long offset) {
        served.store.changeAndWait(
                TableChange.reset(List.of(new Position(PositionKey.of(BROKER, "t", "g", queueId), offset))));
    }

    @Test
    void aWaitingWatchReturnsAResetAndThenADelete() throws Exception {
        ServedStore served = start();
        BrokerSession master = new BrokerSession(served, BROKER).claimed();
        master.startWatch();
        succeeded(master.write("t@g 0=5 1=5"));

        reset(served, 1, 2);
        RemotingCommand first = master.client.receive();
        served.store.deleteAndWait(new RowSelection("t", "g", BROKER));

        assertThat(rowsOf(first)).containsExactly("t@g 1=2*");
        assertThat(WatchResponseHeader.from(first.extFields())).isEqualTo(new WatchResponseHeader(4, false));
        assertThat(rowsOf(master.watch(4, 0))).containsExactly("!t@g");
        assertThat(rowsOf(master.watch(5, 1))).isEmpty();
    }

    @Test
    void waitingWatchesDoNotCountAsRequestsInFlight() throws Exception {
        BrokerSession master = new BrokerSession(start(Duration.ofMinutes(2), 1, 16 << 20), BROKER).claimed();
        master.startWatch();
        master.startWatch();

        succeeded(master.write("t@g 0=5"));
        assertThat(master.listed()).containsExactly("t@g 0=5");
    }

    @Test
    void aConnectionIsNotIdleWhileItsWatchWaits() throws Exception {
        BrokerSession master = new BrokerSession(start(Duration.ofSeconds(1), 16_384, 16 << 20), BROKER);

        assertThat(rowsOf(master.watch(0, 1_500))).isEmpty();
    }

    @Test
    void aConnectionHasALimitedNumberOfWatches() throws Exception {
        ServedStore served = start();
        BrokerSession master = new BrokerSession(served, BROKER).claimed();
        for (int i = 0; i < OpenWatches.WATCHES_MAX; i++) {
            master.startWatch();
        }

        assertThat(master.watch(0, 0).remark()).startsWith("this connection already has 16 watches");

        reset(served, 0, 1);
        for (int i = 0; i < OpenWatches.WATCHES_MAX; i++) {
            assertThat(rowsOf(master.client.receive())).containsExactly("t@g 0=1*");
        }
        succeeded(master.watch(0, 0));
    }

    @Test
    void watchesEndWithTheirConnection() throws Exception {
        ServedStore served = start();
        BrokerSession probe = new BrokerSession(served, BROKER).claimed();
        List<BrokerSession> sessions = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            BrokerSession session = new BrokerSession(served, BROKER);
            for (int watch = 0; watch < OpenWatches.WATCHES_MAX; watch++) {
                session.startWatch();
            }
            sessions.add(session);
        }
        await().until(() -> served.store.asked() > CONNECTIONS * OpenWatches.WATCHES_MAX + 3);
        assertThat(errorOf(probe.watch(0, 1))).isEqualTo(ErrorKind.BUSY);

        for (BrokerSession session : sessions) {
            session.client.close();
        }

        await().untilAsserted(() -> succeeded(probe.watch(0, 1)));
    }

    @Test
    void aStoppingNodeFailsItsWatchesAtOnce() throws Exception {
        ServedStore served = start();
        BrokerSession master = new BrokerSession(served, BROKER).claimed();
        master.startWatch();
        succeeded(master.write());

        served.listener.stopAccepting();

        assertThat(errorOf(master.client.receive())).isEqualTo(ErrorKind.UNAVAILABLE);
        assertThat(master.watch(0, 30_000).remark()).isEqualTo("the node is stopping; use another node");
        succeeded(master.write());
    }

    @Test
    void changesThatExceedAFrameMakeTheClientListAllPositions() throws Exception {
        ServedStore served = start(Duration.ofMinutes(2), 16_384, 2 << 20);
        BrokerSession master = new BrokerSession(served, BROKER).claimed();
        List<Position> positions = new ArrayList<>();
        for (int row = 0; row < 8_000; row++) {
            positions.add(new Position(PositionKey.of(BROKER, "t" + row + "x".repeat(100), "g".repeat(200), 0), 1));
        }
        served.store.commitAndWait(positions);
        reset(served, 0, 1);
        served.store.deleteAndWait(new RowSelection("t", "g", BROKER));

        RemotingCommand response = master.watch(0, 0);
        RemotingCommand page = master.list("", "");

        assertThat(WatchResponseHeader.from(response.extFields()).relist()).isTrue();
        assertThat(rowsOf(response)).startsWith("!t@g").hasSizeBetween(6_000, 7_999);
        assertThat(PageResponseHeader.from(succeeded(page).extFields()).more()).isTrue();
    }

    @Test
    void aWaitingSlaveReceivesWholeRowsWithTheClaim() throws Exception {
        ServedStore served = start();
        BrokerSession master = new BrokerSession(served, BROKER).claimed();
        BrokerSession slave = new BrokerSession(served, BROKER);
        succeeded(master.write("t@g 0=5 1=5", "t@idle 0=1"));
        assertThat(WatchResponseHeader.from(slave.follow(-1).extFields())).isEqualTo(new WatchResponseHeader(3, true));

        slave.client.send(slave.followRequest(3, 30_000));
        succeeded(master.write("t@g 1=6"));
        RemotingCommand response = slave.client.receive();

        assertThat(rowsOf(response)).containsExactly("!t@g 0=5 1=6");
        assertThat(WatchResponseHeader.from(response.extFields())).isEqualTo(new WatchResponseHeader(4, false));
        assertThat(ClaimResponseHeader.from(response.extFields()).sequence()).isEqualTo(2);

        slave.client.send(slave.followRequest(4, 30_000));
        succeeded(master.write());
        assertThat(ClaimResponseHeader.from(slave.client.receive().extFields()).sequence())
                .isEqualTo(3);
        reset(served, 1, 2);
        assertThat(rowsOf(slave.follow(5))).containsExactly("!t@g 0=5 1=2*");
    }

    @Test
    void aSlaveMustRelistIfTheRowsExceedAFrame() throws Exception {
        BrokerSession master = new BrokerSession(start(Duration.ofMinutes(2), 16_384, 64 << 10), BROKER).claimed();
        succeeded(master.follow(-1));
        for (String topic : List.of("a", "b", "c")) {
            succeeded(master.write(IntStream.range(0, 300)
                    .mapToObj(i -> topic.repeat(100) + "@g" + i + " 0=1")
                    .toArray(String[]::new)));
        }

        RemotingCommand response = master.follow(2);

        assertThat(rowsOf(response)).isEmpty();
        assertThat(WatchResponseHeader.from(response.extFields()).relist()).isTrue();
        assertThat(rowsOf(master.follow(4))).hasSize(300);
    }
}
