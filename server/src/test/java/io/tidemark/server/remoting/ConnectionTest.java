package io.tidemark.server.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.MalformedFrameException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.routing.RequestAudit;
import io.tidemark.server.routing.RequestRouter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** One connection by itself, on a thread of its own: this one. */
class ConnectionTest {

    private static final int CODE = RequestCode.HEART_BEAT;
    private static final int STALLED_BYTES_MAX = 2 * RemotingFrameCodec.FRAME_BYTES_MAX;

    private final List<RequestExchange> asked = new ArrayList<>();
    private final StalledBytes stalled = new StalledBytes(STALLED_BYTES_MAX);
    private final AtomicInteger disconnects = new AtomicInteger();
    private final ScarceMemory memory = new ScarceMemory();
    private final ClientChannel channel = new ClientChannel();

    @BeforeEach
    void connect() {
        channel.pipeline()
                .addLast(new Connection(
                        channel,
                        new RequestRouter(
                                Map.of(CODE, (request, exchange) -> asked.add(exchange)),
                                AccessControl.open(),
                                new RequestAudit(new AuditLog(new FakeOffsetStore()))),
                        ServedStore.defaults(),
                        new RequestObserver() {},
                        stalled,
                        disconnects::incrementAndGet,
                        new RateLimitedLog(LoggerFactory.getLogger(ConnectionTest.class))));
    }

    private void ask(int requests) {
        for (int opaque = 1; opaque <= requests; opaque++) {
            channel.writeInbound(
                    new InboundFrame(RemotingCommand.request(CODE, opaque, ExtFields.EMPTY, new byte[0]), 100));
        }
    }

    @Test
    void oversizedSuccessResponseBecomesAnUnknownOutcome() throws Exception {
        ask(2);
        asked.get(0).succeed(ExtFields.EMPTY, new byte[RemotingFrameCodec.FRAME_BYTES_MAX]);
        asked.get(1).fail(ErrorKind.BUSY, "x".repeat(RemotingFrameCodec.HEADER_BYTES_MAX));
        channel.runPendingTasks();

        ByteBuf responses = channel.readOutbound();
        assertThat(nextErrorKind(responses)).isEqualTo("OUTCOME_UNKNOWN");
        assertThat(nextErrorKind(responses)).isEqualTo("INTERNAL");
        responses.release();
    }

    @Test
    void aBodyCountsWhileItWaitsForTheEventLoopAndIsFreedOnceWritten() {
        ask(1);
        asked.get(0).succeed(ExtFields.EMPTY, new byte[1_000]);
        assertThat(stalled.bytes()).isEqualTo(1_000);

        channel.runPendingTasks();

        assertThat(channel.releaseOutbound()).isTrue();
        assertThat(stalled.bytes()).isZero();
        assertThat(asked.get(0).response()).isNull();
    }

    @Test
    void waitingBodiesBeyondTheLimitAreDroppedWithoutTheEventLoop() {
        ask(4);
        List<String> released = new ArrayList<>();
        asked.get(0).whenWritten(() -> released.add("permit"));
        byte[] body = new byte[STALLED_BYTES_MAX / 3 + 1];
        asked.forEach(exchange -> exchange.succeed(ExtFields.EMPTY, body));

        assertThat(disconnects).hasValue(1);
        assertThat(asked).allMatch(exchange -> exchange.response() == null);
        assertThat(stalled.bytes()).isZero();
        channel.runPendingTasks();
        assertThat(released).containsExactly("permit");
    }

    @Test
    void aClosedConnectionKeepsNoResponse() {
        ask(1);
        channel.close().syncUninterruptibly();

        asked.get(0).succeed(ExtFields.EMPTY, new byte[1_000]);

        assertThat(asked.get(0).response()).isNull();
        assertThat(stalled.bytes()).isZero();
    }

    private static String nextErrorKind(ByteBuf responses) throws MalformedFrameException {
        RemotingCommand response = RemotingFrameCodec.decode(
                responses.readSlice(responses.readInt()).nioBuffer());
        return response.extFields().require("errorKind");
    }

    @Test
    void outOfMemoryClosesTheConnectionAndRunsWriteCallbacks() {
        channel.config().setAllocator(memory);
        List<String> over = new ArrayList<>();
        ask(3);
        asked.get(0).succeed(ExtFields.EMPTY);
        channel.runPendingTasks();
        ByteBuf response = channel.readOutbound();
        assertThat(response.isReadable()).isTrue();
        response.release();

        memory.used = true;
        asked.get(1).whenWritten(() -> over.add("second"));
        asked.get(1).succeed(ExtFields.EMPTY);
        asked.get(2).whenWritten(() -> over.add("third"));
        asked.get(2).succeed(ExtFields.EMPTY);
        channel.runPendingTasks();

        assertThat(channel.isOpen()).isFalse();
        assertThat(over).containsExactly("second", "third");
        assertThat(channel.outboundMessages()).isEmpty();
    }

    @Test
    void unreadResponseClosesTheConnectionAndReleasesItsPermit() {
        List<String> free = new ArrayList<>();
        channel.freezeTime();
        ask(2);
        asked.get(0).whenWritten(() -> free.add("first"));
        asked.get(0).succeed(ExtFields.EMPTY);
        channel.runPendingTasks();
        assertThat(free).containsExactly("first");
        assertThat(channel.releaseOutbound()).isTrue();
        channel.advanceTimeBy(1, TimeUnit.MINUTES);
        channel.runPendingTasks();
        assertThat(channel.isOpen()).as("took its answer").isTrue();

        channel.reads = false;
        asked.get(1).whenWritten(() -> free.add("second"));
        asked.get(1).succeed(ExtFields.EMPTY);
        channel.runPendingTasks();
        channel.advanceTimeBy(29, TimeUnit.SECONDS);
        channel.runPendingTasks();
        assertThat(channel.isOpen()).isTrue();
        assertThat(free).containsExactly("first");

        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runPendingTasks();
        assertThat(channel.isOpen()).isFalse();
        assertThat(free).containsExactly("first", "second");
    }

    /** A channel whose client may stop reading. */
    private static final class ClientChannel extends EmbeddedChannel {

        private boolean reads = true;

        @Override
        protected void doWrite(ChannelOutboundBuffer responses) throws Exception {
            if (reads) {
                super.doWrite(responses);
            }
        }
    }

    /** Fails as Netty's allocator does when its bound on direct memory is reached. */
    private static final class ScarceMemory extends AbstractByteBufAllocator {

        private boolean used;

        @Override
        protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
            requireSome();
            return UnpooledByteBufAllocator.DEFAULT.heapBuffer(initialCapacity, maxCapacity);
        }

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
            requireSome();
            return UnpooledByteBufAllocator.DEFAULT.directBuffer(initialCapacity, maxCapacity);
        }

        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }

        private void requireSome() {
            if (used) {
                throw new OutOfMemoryError("none left, says the test");
            }
        }
    }
}
