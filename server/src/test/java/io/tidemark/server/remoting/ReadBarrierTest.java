package io.tidemark.server.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.request.ReadBarrier;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.routing.RequestAudit;
import io.tidemark.server.routing.RequestRouter;
import io.tidemark.server.routing.ServedRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The order in which a connection's requests reach their handlers. Requests are numbered from 1 as they are sent. */
class ReadBarrierTest {

    private static final int COMMIT = 15;
    private static final int QUERY = 14;
    private static final int RESET = 222;

    /** The requests that have reached a handler, by their numbers. */
    private final Map<Integer, RequestExchange> started = new LinkedHashMap<>();

    private final List<ErrorKind> errors = new ArrayList<>();
    private final AuditLog audit = new AuditLog(new FakeOffsetStore());
    private final RequestRouter router = router();
    private final List<EmbeddedChannel> channels = new ArrayList<>();
    private final EmbeddedChannel channel = connect();
    private int sent;

    @AfterEach
    void close() {
        channels.forEach(EmbeddedChannel::finishAndReleaseAll);
        audit.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {14, 43, 105, 206, 208, 300, 308, 317, 343, 351, 11002, 11009, 11010, 11015, 11016})
    void everyReadWaitsForAnEarlierOnewayCommit(int read) {
        channel.writeInbound(new InboundFrame(request(COMMIT, ExtFields.EMPTY).asOneway(), 100));
        send(read);
        assertThat(started).containsOnlyKeys(1);

        succeed(1);
        assertThat(started).containsOnlyKeys(1, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 207, 215, 222, 314, 11001, 11011, 11012, 11013})
    void everyWriteHoldsBackALaterRead(int write) {
        send(write, QUERY);
        assertThat(started).containsOnlyKeys(1);

        succeed(1);
        assertThat(started).containsOnlyKeys(1, 2);
    }

    @Test
    void aReadWithoutAnOpenWriteOnItsConnectionStartsAtOnce() {
        send(COMMIT);
        succeed(1);
        connect().writeInbound(new InboundFrame(request(COMMIT, ExtFields.EMPTY), 100));

        send(QUERY, QUERY);

        assertThat(started).containsOnlyKeys(1, 2, 3, 4);
    }

    @Test
    void writesStaleReadsAndStatusRequestsDoNotWait() {
        send(COMMIT, QUERY, COMMIT, 11003);
        send(QUERY, ExtFields.of("consistency", "stale"));

        assertThat(started).containsOnlyKeys(1, 3, 4, 5);
    }

    @Test
    void aReadWaitsForAllEarlierWritesAndForNoLaterOne() {
        send(COMMIT, COMMIT, QUERY, COMMIT, QUERY, COMMIT);
        succeed(4);
        succeed(2);
        assertThat(started).containsOnlyKeys(1, 2, 4, 6);

        succeed(1);
        assertThat(started.keySet()).containsExactly(1, 2, 4, 6, 3, 5);
    }

    @Test
    void aShiftWaitsLikeAReadAndHoldsBackReadsLikeAWrite() {
        send(COMMIT);
        send(RESET, ExtFields.of("shift", "5"));
        send(QUERY);
        assertThat(started).containsOnlyKeys(1);

        succeed(1);
        assertThat(started).containsOnlyKeys(1, 2);
        succeed(2);
        assertThat(started).containsOnlyKeys(1, 2, 3);
    }

    @ParameterizedTest
    @EnumSource(names = {"BUSY", "NO_SPACE", "HELD", "TOO_LARGE", "INVALID_FIELD"})
    void aReadGoesAheadWhenTheWriteIsRejected(ErrorKind error) {
        send(COMMIT, QUERY);

        fail(1, error);

        assertThat(started).containsOnlyKeys(1, 2);
        assertThat(errors).containsExactly(error);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNAVAILABLE", "OUTCOME_UNKNOWN"})
    void onlyTheReadsBehindAnUnsettledWriteAreRejected(ErrorKind error) {
        send(COMMIT, QUERY, COMMIT, QUERY, COMMIT, QUERY);

        fail(3, error);
        assertThat(errors).containsExactly(error, ErrorKind.UNAVAILABLE, ErrorKind.UNAVAILABLE);

        succeed(1);
        succeed(5);
        send(QUERY);
        assertThat(started).containsOnlyKeys(1, 2, 3, 5, 7);
    }

    @Test
    void aReadBehindASlowWriteIsRejectedAndNeverStarted() {
        send(COMMIT, QUERY);
        channel.advanceTimeBy(ReadBarrier.WAIT_MILLIS_MAX - 1, TimeUnit.MILLISECONDS);
        runTasks();
        assertThat(errors).isEmpty();

        channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        runTasks();
        assertThat(errors).containsExactly(ErrorKind.UNAVAILABLE);

        succeed(1);
        assertThat(started).containsOnlyKeys(1);
    }

    @Test
    void anInvalidWriteReleasesReadsAndAnInvalidReadGetsAResponseAfterItsWait() {
        send(COMMIT, ExtFields.of("invalid", "true"));
        send(QUERY, COMMIT);
        send(QUERY, ExtFields.of("invalid", "true"));
        succeed(3);

        assertThat(started).containsOnlyKeys(2, 3);
        assertThat(errors).containsExactly(ErrorKind.INVALID_FIELD, ErrorKind.INVALID_FIELD);
    }

    @Test
    void theWaitingReadsOfAllConnectionsShareOneBound() {
        int half = ReadBarrier.NODE_BYTES_MAX / 2;
        EmbeddedChannel other = connect();
        send(COMMIT);
        other.writeInbound(new InboundFrame(request(COMMIT, ExtFields.EMPTY), 100));
        channel.writeInbound(new InboundFrame(request(QUERY, ExtFields.EMPTY), half));
        other.writeInbound(new InboundFrame(request(QUERY, ExtFields.EMPTY), half));
        assertThat(errors).containsExactly(ErrorKind.BUSY);

        succeed(1);
        other.writeInbound(new InboundFrame(request(QUERY, ExtFields.EMPTY), half));
        succeed(2);
        assertThat(started).containsOnlyKeys(1, 2, 3, 5);
    }

    private RequestRouter router() {
        Map<Integer, RequestHandler> handlers = new HashMap<>();
        for (ServedRequest served : ServedRequest.values()) {
            handlers.put(served.code(), (request, exchange) -> {
                if (request.extFields().flag("invalid")) {
                    throw InvalidFieldException.missing("topic");
                }
                started.put(request.opaque(), exchange);
            });
        }
        return new RequestRouter(handlers, AccessControl.open(), new RequestAudit(audit));
    }

    private EmbeddedChannel connect() {
        EmbeddedChannel connected = new EmbeddedChannel();
        connected.freezeTime();
        RequestObserver observer = new RequestObserver() {
            @Override
            public void failed(ErrorKind kind) {
                errors.add(kind);
            }
        };
        connected
                .pipeline()
                .addLast(new Connection(
                        connected,
                        router,
                        ServedStore.defaults(),
                        observer,
                        new StalledBytes(Long.MAX_VALUE),
                        () -> {},
                        new RateLimitedLog(LoggerFactory.getLogger(ReadBarrierTest.class))));
        channels.add(connected);
        return connected;
    }

    private RemotingCommand request(int code, ExtFields fields) {
        byte[] body = CommitOffsetsBody.builder()
                .add("", "topic", "group", 0, 1)
                .build()
                .encode();
        return RemotingCommand.request(code, ++sent, fields, body);
    }

    private void send(int... codes) {
        for (int code : codes) {
            send(code, ExtFields.EMPTY);
        }
    }

    private void send(int code, ExtFields fields) {
        channel.writeInbound(new InboundFrame(request(code, fields), 100));
    }

    private void succeed(int request) {
        Objects.requireNonNull(started.get(request)).succeed(ExtFields.EMPTY);
        runTasks();
    }

    private void fail(int request, ErrorKind error) {
        Objects.requireNonNull(started.get(request)).fail(error, "failed by the test");
        runTasks();
    }

    /** Runs twice, because a timer's task may schedule the writing of a response. */
    private void runTasks() {
        channels.forEach(EmbeddedChannel::runPendingTasks);
        channels.forEach(EmbeddedChannel::runPendingTasks);
    }
}
