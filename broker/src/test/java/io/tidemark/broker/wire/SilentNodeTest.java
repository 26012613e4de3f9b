package io.tidemark.broker.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.testkit.SilentPort;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20) // shorter than MockNode's default request timeout
class SilentNodeTest {
    private final MockNode one = new MockNode();
    private final MockNode other = new MockNode();

    SilentNodeTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        one.close();
        other.close();
    }

    private Tidemark connect(String... settings) {
        return MockNode.connect(one.address() + "," + other.address(), settings);
    }

    @Test
    void aNewConnectionPassesOverASilentServer() throws IOException {
        one.reading = false;
        while (one.connections.isEmpty()) {
            try (Tidemark tidemark = connect()) {
                assertThat(tidemark.describeClaim().token).isZero();
            }
        }
    }

    @Test
    void aWritePassesOverAServerThatRefusesConnections() throws IOException {
        one.close();
        for (int i = 0; i < 20; i++) {
            try (Tidemark tidemark = connect()) {
                tidemark.note("kind", "text", true);
            }
        }
        assertThat(other.requests).hasSize(20);
    }

    @Test
    void aReadLeavesANodeThatFallsSilent() throws IOException {
        try (Tidemark tidemark = connect()) {
            MockNode current = current(tidemark);
            current.script = request -> new byte[0];

            tidemark.describeClaim();
            tidemark.note("kind", "text", true);

            assertThat(current.requests).hasSize(2);
        }
    }

    @Test
    void anotherNodesErrorDoesNotFailASlowRead() throws IOException {
        try (Tidemark tidemark = connect()) {
            MockNode slow = current(tidemark);
            MockNode busy = slow.equals(one) ? other : one;
            busy.script = MockNode.error(2, "BUSY", "no");
            slow.script = request -> new CompletableFuture<byte[]>()
                    .completeOnTimeout(MockNode.noClaim(request), 400, TimeUnit.MILLISECONDS)
                    .join();

            for (int i = 0; i < 4; i++) {
                assertThat(tidemark.describeClaim().token).isZero();
            }

            assertThat(busy.requests).as("once the node is known to be slow").hasSizeLessThan(3);
        }
    }

    /** After a transient error, the caller must be free to ask the survivors again. */
    @Test
    void aVanishedNodeDoesNotHoldBackTheErrorOfTheOthers() throws IOException {
        one.script = MockNode.error(1, "UNAVAILABLE", "no leader");
        other.script = one.script;
        try (SilentPort gone = new SilentPort(0);
                Tidemark tidemark = MockNode.connect(
                        one.address() + "," + other.address() + "," + MockNode.HOST + ":" + gone.port())) {
            // Each failure moves on, so one of the calls begins at the vanished node.
            for (int i = 0; i < 3; i++) {
                assertThatIOException().isThrownBy(tidemark::describeClaim).withMessageContaining("no leader");
            }
            one.script = MockNode::noClaim;
            other.script = one.script;

            assertThat(tidemark.describeClaim().token).isZero();
        }
    }

    @Test
    void aVanishedNodeDoesNotGetTheTimeOfASlowOne() throws IOException {
        try (SilentPort gone = new SilentPort(0)) {
            PluginSettings settings = MockNode.settings(MockNode.HOST + ":" + gone.port() + "," + one.address());
            Race<NodeSocket> race = new Race<>(
                    index -> new NodeSocket(settings, settings.servers.get(index), 0, null),
                    2,
                    TimeUnit.MINUTES.toNanos(1),
                    NodeSocket::open);

            NodeSocket winner = race.run(System.nanoTime(), 10_000, 10_000).node;
            winner.close();

            assertThat(winner.name()).isEqualTo(one.address());
        }
    }

    @Test
    void aWriteIsNeverSentTwice() {
        one.script = request -> new byte[0];
        other.script = one.script;
        try (Tidemark tidemark = connect("tidemarkRequestTimeoutMillis=1500")) {
            assertThatIOException().isThrownBy(() -> tidemark.advance(1, 1, List.of()));
        }
        assertThat(one.requests.size() + other.requests.size()).isOne();
    }

    @Test
    void theFeedGivesASilentNodeASecondAfterItsWait() throws IOException {
        try (Tidemark tidemark = connect()) {
            current(tidemark).script = request -> new byte[0];

            assertThatIOException().isThrownBy(() -> tidemark.follow(1, 50)).withMessageEndingWith("within 1050 ms");
        }
    }

    @Test
    void theFeedGivesAResponseThatHasBegunTheWholeTimeout() throws IOException {
        try (Tidemark tidemark = connect("tidemarkRequestTimeoutMillis=1500")) {
            current(tidemark).script = request -> new byte[1];

            assertThatIOException().isThrownBy(() -> tidemark.follow(1, 50)).withMessageEndingWith("within 1550 ms");
        }
    }

    private MockNode current(Tidemark tidemark) throws IOException {
        tidemark.note("kind", "text", true);
        return one.requests.isEmpty() ? other : one;
    }
}
