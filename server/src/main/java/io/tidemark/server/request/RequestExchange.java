package io.tidemark.server.request;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.Watch;
import io.tidemark.server.access.Caller;
import io.tidemark.table.BrokerRows;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One request and its single response. Any thread may complete the exchange; only the first call to a completing
 * method, such as {@code succeed} or {@code fail}, takes effect and returns true. The response to a oneway request is
 * dropped, but a handler must still complete the exchange, because the request counts as in flight until then.
 *
 * <p>Many exchanges can be in flight on many connections, so an exchange does not retain the request's content.
 * Otherwise large frames would pile up in memory while they wait.
 */
public final class RequestExchange {

    private static final AtomicIntegerFieldUpdater<RequestExchange> RESPONDED =
            AtomicIntegerFieldUpdater.newUpdater(RequestExchange.class, "responded");

    private final ResponseSink sink;
    private final @Nullable RequestQuota quota;

    /** The request, stripped of its content. */
    private final RemotingCommand request;

    private final int frameBytes;

    @SuppressWarnings("unused") // by the updater
    private volatile int responded;

    /** Written before the exchange is passed to the {@link ResponseSink}, which reads it. */
    private @Nullable RemotingCommand response;

    /** Published together with {@link #response}; null on success. */
    private @Nullable ErrorKind error;

    /** The {@link #whenWritten} action. Set by the handler before it completes the exchange. */
    private @Nullable Runnable afterwards;

    /** The {@link #whenResponded} callbacks. Set before the exchange is completed. */
    private @Nullable BiConsumer<RemotingCommand, @Nullable ErrorKind> listener;

    /** The read barrier segment of a write, otherwise null. Accessed only by the connection's event loop. */
    private ReadBarrier.@Nullable Segment segment;

    /** Set by the router before the handler runs. */
    private @Nullable Caller caller;

    /**
     * Creates the exchange for a request.
     *
     * @param quota the limits of the sender; null for the node's own requests
     * @param frameBytes the size of the request's frame, including the length prefix
     */
    public RequestExchange(ResponseSink sink, @Nullable RequestQuota quota, RemotingCommand request, int frameBytes) {
        this.sink = sink;
        this.quota = quota;
        this.request = request.withoutContent();
        this.frameBytes = frameBytes;
    }

    /** Returns the request without its content. */
    public RemotingCommand request() {
        return request;
    }

    /** Returns the request's connection. */
    public ResponseSink sink() {
        return sink;
    }

    public int frameBytes() {
        return frameBytes;
    }

    /** Records the request's authenticated sender. */
    public void sentBy(Caller sender) {
        caller = sender;
    }

    /** Returns the request's authenticated sender. */
    public Caller caller() {
        return Objects.requireNonNull(caller, "the request is not authenticated yet");
    }

    void joinSegment(ReadBarrier.Segment joined) {
        segment = joined;
    }

    ReadBarrier.@Nullable Segment segment() {
        return segment;
    }

    /** Rejects the request if the caller's account has too many connections, and returns whether it did. */
    public boolean rejectBeyondQuota(Caller caller) {
        return quota != null && quota.reject(caller, this);
    }

    /** Rejects a commit that exceeds the sender's rate or position limits, and returns whether it did. */
    public boolean rejectBeyondQuota(OffsetCommit commit) {
        return quota != null && quota.reject(commit, this);
    }

    /**
     * Rejects a reset that exceeds the sender's commit rate, and returns whether it did. Position limits do not apply,
     * so a reset is allowed to use the positions that are reserved. A signed reset is also exempt from the rate limit:
     * its account has the ADMIN permission, and must not be throttled by commits from the same address.
     */
    public boolean rejectBeyondRate(int positions) {
        return quota != null && !quota.isSigned() && quota.rejectTooFast(positions, this);
    }

    /** Counts a consumer's request as one commit, rejects it if it exceeds the sender's rate, and returns whether it did. */
    public boolean rejectBeyondCommitRate() {
        return quota != null && quota.rejectTooFast(1, this);
    }

    /**
     * Rejects a broker's write that exceeds the sender's commit rate, and returns whether it did. A write without
     * positions is never rejected.
     */
    public boolean rejectBeyondRate(BrokerRows rows) {
        return quota != null && rows.positions() > 0 && quota.rejectTooFast(rows.positions(), this);
    }

    /** Returns the new positions of a broker's write that exceed the table's capacity or the sender's limits. */
    public Excess excess(BrokerRows rows, OffsetStore store) {
        return quota == null ? Excess.beyond(store.freeCapacity(), rows, store) : quota.excess(rows);
    }

    /** Starts a watch that ends with the sender's connection, or rejects the request; see {@link ResponseSink#watch}. */
    public void watch(Supplier<Watch> start) {
        sink.watch(this, start);
    }

    /** Returns the response to write; null for a oneway request, before the exchange is completed, and once dropped. */
    public @Nullable RemotingCommand response() {
        return response;
    }

    /**
     * Frees a response that has been encoded or will never be written. A store or a timer may reference the exchange for
     * much longer. A concurrent {@link #response} may still return the response.
     */
    public void dropResponse() {
        response = null;
    }

    /** Returns why the request was rejected or failed, or null if it succeeded. */
    public @Nullable ErrorKind error() {
        return error;
    }

    /** Responds with SUCCESS. */
    public boolean succeed(ExtFields extFields) {
        return respond(RemotingCommand.response(request, ResponseCode.SUCCESS, null, extFields), null);
    }

    /** Responds with SUCCESS and a human-readable remark. */
    public boolean succeed(ExtFields extFields, String remark) {
        return respond(RemotingCommand.response(request, ResponseCode.SUCCESS, remark, extFields), null);
    }

    /** Responds with SUCCESS and a body. */
    public boolean succeed(ExtFields extFields, byte[] body) {
        return respond(RemotingCommand.response(request, ResponseCode.SUCCESS, null, extFields, body), null);
    }

    /** Responds with an error that carries no revision. */
    public boolean fail(ErrorKind kind, String remark) {
        return fail(kind, remark, AnswerHeader.error(kind));
    }

    /** Responds with an error and the given header. */
    public boolean fail(ErrorKind kind, String remark, AnswerHeader header) {
        return fail(kind, remark, header.toFields());
    }

    /** Responds with an error whose fields include those of an {@link AnswerHeader}. */
    public boolean fail(ErrorKind kind, String remark, ExtFields fields) {
        return respond(RemotingCommand.response(request, kind.code(), remark, fields), kind);
    }

    /**
     * Adds a callback that receives the response, even for a oneway request, and the error kind if the request failed.
     * The callback must not block: it runs on the thread that completes the exchange, which can be the thread that
     * applies log entries.
     */
    public void whenResponded(BiConsumer<RemotingCommand, @Nullable ErrorKind> callback) {
        listener = listener == null ? callback : listener.andThen(callback);
    }

    /**
     * Sets an action that the {@link ResponseSink} runs once the response is written or dropped. The action always runs
     * eventually, because a client that does not read the response is disconnected.
     */
    public void whenWritten(Runnable action) {
        afterwards = action;
    }

    public @Nullable Runnable afterwards() {
        return afterwards;
    }

    private boolean respond(RemotingCommand command, @Nullable ErrorKind kind) {
        if (!RESPONDED.compareAndSet(this, 0, 1)) {
            return false;
        }
        if (!request.isOneway()) {
            response = command;
        }
        error = kind;
        if (listener != null) {
            listener.accept(command, kind);
        }
        sink.completed(this);
        return true;
    }
}
