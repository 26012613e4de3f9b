package io.tidemark.broker.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import io.tidemark.core.protocol.RequestCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(50) // shorter than MockNode's default request timeout
class LeaderLookupTest {
    private static final int NOBODY = -1;

    private final List<MockNode> nodes = List.of(new MockNode(), new MockNode(), new MockNode());
    private final AtomicInteger questions = new AtomicInteger();
    private final Tidemark tidemark;
    private volatile int leader = NOBODY;
    private volatile int silent = NOBODY;
    private volatile int writtenTo;

    LeaderLookupTest() throws IOException {
        for (int i = 0; i < nodes.size(); i++) {
            int node = i;
            nodes.get(i).script = request -> respond(node, request);
        }
        tidemark = MockNode.connect(
                String.join(",", nodes.stream().map(MockNode::address).toList()));
    }

    private byte[] respond(int node, RemotingCommand request) {
        if (request.code() == RequestCode.DESCRIBE_CLAIM) {
            questions.incrementAndGet();
        } else {
            writtenTo = node;
        }
        ExtFields fields = ExtFields.builder()
                .add("token", 0)
                .addFlag("follower", node != leader)
                .build();
        return node == silent
                ? new byte[0]
                : RemotingFrameCodec.encode(RemotingCommand.response(request, 0, null, fields, new byte[] {1, 0}));
    }

    @AfterEach
    void close() throws IOException {
        tidemark.close();
        for (MockNode node : nodes) {
            node.close();
        }
    }

    @Test
    void writesFollowTheLeader() throws IOException {
        int first = startAtAFollower(2);
        awaitWritesTo(leader);

        leader = (first + 1) % 3;
        awaitWritesTo(leader);
    }

    @Test
    void aSilentNodeDelaysNoWrite() throws IOException {
        tidemark.describeClaim();
        int first = connected();
        silent = (first + 1) % 3;
        leader = (first + 2) % 3;

        assertThat(List.of(write(), write(), write())).containsOnly(first);
        awaitWritesTo(leader);
    }

    @Test
    void silentLeaderIsDroppedAfterASecondAndNotRetriedAtOnce() throws IOException {
        startAtAFollower(1);
        awaitWritesTo(leader);
        await().until(() -> {
            long start = System.nanoTime();
            return write() == leader && System.nanoTime() - start < 100_000_000;
        });
        silent = leader;
        int asked = questions.get();

        assertThatIOException().isThrownBy(this::write).withMessageEndingWith("no response within 1000 ms");

        for (int i = 0; i < 50; i++) {
            assertThat(write()).isNotEqualTo(silent);
        }
        assertThat(questions).hasValue(asked);
    }

    @Test
    void aSearchThatFindsNoLeaderPauses() throws IOException {
        int first = write();
        await().pollInterval(Duration.ofMillis(5)).until(() -> write() == first && questions.get() == 2);

        for (int i = 0; i < 200; i++) {
            assertThat(write()).isEqualTo(first);
        }
        assertThat(questions).hasValue(2);
    }

    /**
     * Connects, and makes the node {@code distance} places after the connected one the leader. Returns the connected node.
     */
    private int startAtAFollower(int distance) throws IOException {
        tidemark.describeClaim();
        int first = connected();
        leader = (first + distance) % 3;
        return first;
    }

    private int connected() {
        return nodes.indexOf(nodes.stream()
                .filter(node -> !node.requests.isEmpty())
                .findFirst()
                .orElseThrow());
    }

    private void awaitWritesTo(int node) {
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(5))
                .until(() -> write() == node);
    }

    /** Returns the node that received the write. */
    private int write() throws IOException {
        tidemark.write(new Write(1, 1, 0, 0, 0, 0, "", List.of(), false));
        return writtenTo;
    }
}
