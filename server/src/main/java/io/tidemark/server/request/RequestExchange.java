package io.tidemark.server.request;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.server.access.Caller;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One request's one answer. Any thread may answer, once; what is answered after that is dropped, and so is
 * every answer to a oneway request. A handler has to answer oneway requests all the same: until then they count as
 * open.
 *
 * <p>It lives as long as the request is open, and there may be many of them on many connections, so it does not keep
 * what the request carries: large frames must not pile up in memory while they wait.
 */
public final class RequestExchange {

    private static final AtomicIntegerFieldUpdater<RequestExchange> ANSWERED =
            AtomicIntegerFieldUpdater.newUpdater(RequestExchange.class, "answered");

    private final ResponseSink taker;
    private final @Nullable RequestQuota quota;

    /** Invariant: without content. */
    private final RemotingCommand request;

    private final int frameBytes;

    @SuppressWarnings("unused") // by the updater
    private volatile int answered;

    /** Written before the exchange is handed to who waits, who reads it. */
    private @Nullable RemotingCommand response;

    /** Written and read with it; null in a success. */
    private @Nullable ErrorKind error;

    /** Set by the handler before it answers. */
    private @Nullable Runnable afterwards;

    /** Set before the handler answers. */
    private @Nullable BiConsumer<RemotingCommand, @Nullable ErrorKind> listener;

    /** Set in a write of a connection. Accessed only by the connection's event loop. */
    private ReadBarrier.@Nullable Segment segment;

    /**
     * @param quota what its sender may take of the node; null for the node itself
     * @param frameBytes the size of the request's frame with the length word
     */
    public RequestExchange(ResponseSink taker, @Nullable RequestQuota quota, RemotingCommand request, int frameBytes) {
        this.taker = taker;
        this.quota = quota;
        this.request = request.withoutContent();
        this.frameBytes = frameBytes;
    }

    /** What is answered, without its content. */
    public RemotingCommand request() {
        return request;
    }

    public int frameBytes() {
        return frameBytes;
    }

    void joinSegment(ReadBarrier.Segment joined) {
        segment = joined;
    }

    ReadBarrier.@Nullable Segment segment() {
        return segment;
    }

    /** Answers a request of somebody who has too many connections; whether it did. */
    public boolean refuseBeyondQuota(Caller caller) {
        return quota != null && quota.refuse(caller, this);
    }

    /** Answers a commit that is more than its sender may; whether it did. */
    public boolean refuseBeyondQuota(OffsetCommit commit) {
        return quota != null && quota.refuse(commit, this);
    }

    /**
     * Answers a reset that is more than its sender may commit, though it may use the reserve; whether it did. Who has signed it may
     * administer, and is not held up by the commits that come from the same address.
     */
    public boolean refuseBeyondRate(int positions) {
        return quota != null && !quota.isSigned() && quota.refuseTooFast(positions, this);
    }

    /** What is to be written, or null when nothing is. */
    public @Nullable RemotingCommand response() {
        return response;
    }

    /** Why it was refused or failed, or null when it was not. */
    public @Nullable ErrorKind error() {
        return error;
    }

    /** Answers SUCCESS. */
    public boolean succeed(ExtFields extFields) {
        return answer(RemotingCommand.response(request, ResponseCode.SUCCESS, null, extFields), null);
    }

    /** Answers SUCCESS with a text for people. */
    public boolean succeed(ExtFields extFields, String remark) {
        return answer(RemotingCommand.response(request, ResponseCode.SUCCESS, remark, extFields), null);
    }

    /** Answers SUCCESS with a body. */
    public boolean succeed(ExtFields extFields, byte[] body) {
        return answer(RemotingCommand.response(request, ResponseCode.SUCCESS, null, extFields, body), null);
    }

    /**
     * Answers SUCCESS to what was refused, where a client of RocketMQ's cannot do with an error; who knows of {@code
     * errorKind} sees that it is none.
     */
    public boolean refuseAsSuccess(ErrorKind kind, String remark) {
        ExtFields fields = AnswerHeader.error(kind).toFields();
        return answer(RemotingCommand.response(request, ResponseCode.SUCCESS, remark, fields), kind);
    }

    /** Answers with an error that stands nowhere in the history. */
    public boolean fail(ErrorKind kind, String remark) {
        return fail(kind, remark, AnswerHeader.error(kind));
    }

    /** Answers with an error. */
    public boolean fail(ErrorKind kind, String remark, AnswerHeader header) {
        return answer(RemotingCommand.response(request, kind.code(), remark, header.toFields()), kind);
    }

    /**
     * Has the answer told, also that of a oneway request, with the kind of error when it is one. On the thread that
     * answers, which may be the one that applies log entries: the listener may not wait for anything.
     */
    public void whenAnswered(BiConsumer<RemotingCommand, @Nullable ErrorKind> told) {
        listener = listener == null ? told : listener.andThen(told);
    }

    /**
     * Has {@code action} run, by whoever takes the answer, when the answer is on its way or will never be. A client
     * that goes on not taking it is disconnected, so that it comes to that.
     */
    public void whenWritten(Runnable action) {
        afterwards = action;
    }

    public @Nullable Runnable afterwards() {
        return afterwards;
    }

    private boolean answer(RemotingCommand command, @Nullable ErrorKind kind) {
        if (!ANSWERED.compareAndSet(this, 0, 1)) {
            return false;
        }
        if (!request.isOneway()) {
            response = command;
        }
        error = kind;
        if (listener != null) {
            listener.accept(command, kind);
        }
        taker.answered(this);
        return true;
    }
}
