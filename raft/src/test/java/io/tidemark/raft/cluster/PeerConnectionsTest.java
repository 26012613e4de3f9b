package io.tidemark.raft.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PeerConnectionsTest {

    private static final Endpoint SECOND = new Endpoint("127.0.0.1", 2);
    private static final Endpoint THIRD = new Endpoint("127.0.0.1", 3);
    private static final Endpoint FOURTH = new Endpoint("127.0.0.1", 4);

    /** Peers of which some are connected from the beginning, and no other one ever is. */
    private static class ScriptedPeers implements PeerConnections.Peers {

        final AtomicInteger refreshed = new AtomicInteger();
        final List<String> events = new CopyOnWriteArrayList<>();
        final List<Endpoint> addresses;
        final List<Endpoint> reached;

        ScriptedPeers(List<Endpoint> addresses, Endpoint... connected) {
            this.addresses = new CopyOnWriteArrayList<>(addresses);
            this.reached = List.of(connected);
        }

        @Override
        public void refreshTls() {
            refreshed.incrementAndGet();
        }

        @Override
        public List<Endpoint> addresses() {
            return addresses;
        }

        @Override
        public boolean isConnected(Endpoint peer) {
            return reached.contains(peer);
        }

        @Override
        public void connect(Endpoint peer) {
            events.add("connect " + peer.getPort());
        }

        @Override
        public void ask(Endpoint peer) {
            events.add("ask " + peer.getPort());
        }
    }

    private static PeerConnections connections(ScriptedPeers peers) {
        return new PeerConnections(peers, Duration.ofMillis(1));
    }

    @Test
    void keepsReconnectingToEveryMemberAfterAnyFailure() {
        AtomicBoolean failed = new AtomicBoolean();
        ScriptedPeers peers = new ScriptedPeers(List.of(SECOND, THIRD)) {
            @Override
            public void connect(Endpoint peer) {
                super.connect(peer);
                if (!failed.getAndSet(true)) {
                    throw new IllegalStateException("made by the test");
                }
            }
        };
        try (PeerConnections connections = connections(peers)) {
            connections.start();
            await().until(() -> peers.refreshed.get() >= 3);
        }
        assertThat(peers.events)
                .filteredOn(event -> event.startsWith("connect"))
                .startsWith("connect 2", "connect 2", "connect 3", "connect 2", "connect 3");
    }

    @Test
    void missingConnectionsAreTriedAgainBeforeTheNextPoll() {
        ScriptedPeers peers = new ScriptedPeers(List.of(SECOND, THIRD, FOURTH), SECOND);
        try (PeerConnections connections = new PeerConnections(peers, Duration.ofSeconds(10))) {
            connections.start();
            await().until(() -> peers.events.size() >= 7);
        }
        assertThat(peers.events)
                .startsWith("ask 2", "ask 3", "ask 4", "connect 3", "connect 4", "connect 3", "connect 4");
    }

    @Test
    void connectsToAMemberAddedLater() {
        ScriptedPeers peers = new ScriptedPeers(List.of(SECOND));
        try (PeerConnections connections = connections(peers)) {
            connections.start();
            await().until(() -> peers.events.contains("connect 2"));
            peers.addresses.add(THIRD);
            await().until(() -> peers.events.contains("connect 3"));
        }
    }

    @Test
    void closeWaitsForTheCheckInProgressAndStartsNoOther() throws InterruptedException {
        CountDownLatch connecting = new CountDownLatch(1);
        CountDownLatch connected = new CountDownLatch(1);
        ScriptedPeers peers = new ScriptedPeers(List.of(SECOND, THIRD)) {
            @Override
            public void connect(Endpoint peer) {
                connecting.countDown();
                pass(connected);
                super.connect(peer);
            }
        };
        PeerConnections connections = connections(peers);
        connections.start();
        connecting.await();
        Thread closing = new Thread(connections::close);
        closing.start();
        await().until(() -> closing.getState() == Thread.State.WAITING);
        peers.events.clear();

        connected.countDown();
        closing.join();

        assertThat(peers.events).containsExactly("connect 2", "connect 3");
    }

    private static void pass(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted", e);
        }
    }

    @Test
    void canBeClosedWithoutBeingStarted() {
        ScriptedPeers peers = new ScriptedPeers(List.of(SECOND));
        connections(peers).close();
        assertThat(peers.events).isEmpty();
    }
}
