package io.tidemark.broker.sync.reset;

import io.tidemark.broker.sync.port.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** What one client has shown of one {@link Reset}. Guarded by {@link Resets}. */
final class Reader {
    static final long NONE = -1;

    /** How long a consumer may go on from its own offset after it was told. Most clients need at most 30 s. */
    static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(45);

    /**
     * The same after request 220. The C++ client needs 2 minutes. The Java client pauses for 10 s for each broker and topic, one after
     * another, and can pull between two pauses.
     */
    static final long REQUEST_GRACE_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** How long a lite pull consumer may repeat its last commit: two of its 5 s timers, and as much again for the application. */
    static final long OLD_COMMIT_NANOS = TimeUnit.SECONDS.toNanos(20);

    enum State {
        /** The client may still have an offset from before the reset. */
        UNTOLD,
        /** Its pull was redirected, or it was sent request 220. */
        TOLD,
        /** It pulls from the new offset, but has not queried, so it may still commit an old one. A lite pull consumer does that. */
        PULLING,
        /** It has only offsets from after the reset. */
        CURRENT,
        /** It has continued from its own offset. */
        IGNORING
    }

    /** The targets of the requests 220 that the client has not been seen to handle, also those of earlier resets. */
    final List<Long> requested = new ArrayList<>(0);

    Client client;
    State state = State.UNTOLD;

    /** When the state began. While {@code PULLING}, also when an old commit last changed. */
    long sinceNanos;

    /** When the client last pulled or committed. */
    long seenNanos;

    /** Whether the client has pulled or committed with an offset from before the reset, and thus had the queue. */
    boolean hasOwnOffset;

    /** Whether it has committed such an offset while it was registered, or on the second port. */
    boolean wasSeenRegistered;

    /** Whether the last pull was a chooser's. */
    boolean chooses;

    boolean wasSentRequest;
    boolean hasHandledRequest;

    /** The offset that the client was sent to. */
    long sentTo = NONE;

    /** The response to the client's query, until its next pull. */
    long asked = NONE;

    boolean hasAskedAsConsumer;

    /** The offset of the last pull that was served, and the offset after the messages that it got at most. */
    long pulledFrom = NONE;

    long pulledTo = NONE;
    long firstPull = NONE;

    long committed = NONE;

    /** Whether the last commit was more than the repetition of an offset at which the client stands. */
    boolean hasJumpedToCommit;

    /** The range in which a commit may be from before the reset, although the client has pulled those messages again. */
    long oldMin;

    long oldMax;

    Reader(Client client, long nowNanos) {
        this.client = client;
        this.sinceNanos = nowNanos;
        this.seenNanos = nowNanos;
    }

    void enter(State next, long nowNanos) {
        state = next;
        sinceNanos = nowNanos;
    }

    void tell(long offset, boolean byRequest, long nowNanos) {
        enter(State.TOLD, nowNanos);
        sentTo = offset;
        wasSentRequest = byRequest;
        if (byRequest) {
            requested.add(offset);
            hasJumpedToCommit = false;
        }
    }

    /** Notes the response to the client's query. A client that handles request 220 commits its target, and then queries. */
    void query(long offset, boolean asConsumer) {
        asked = offset;
        hasAskedAsConsumer = asConsumer;
        if (hasJumpedToCommit && requested.remove(Long.valueOf(committed))) {
            committed = NONE;
            hasHandledRequest = true;
        }
    }

    void commit(long offset) {
        hasJumpedToCommit = offset != committed && offset != asked;
        committed = offset;
    }

    /**
     * Whether a commit may be the target of a request 220. The Java client can take a queue between two pauses, and handle the request long
     * after it has followed the reset, or a later one. If it has only got that far by itself, it repeats the commit within 5 s.
     */
    boolean mayHandleRequest(long offset, long target) {
        // An admin tool's second request has dropped whatever the client has fetched since its first.
        return offset != committed && requested.contains(offset) && (offset != target || !hasHandledRequest);
    }

    /**
     * Whether a commit is the offset of a long poll from before the reset, and beyond all that the client has fetched since. A Java client
     * without a free callback thread processes that poll's response after request 220, and then commits that offset throughout its replay.
     */
    boolean hasOldPollsOffset(long offset, long reached, long served) {
        return state == State.CURRENT
                && wasSentRequest
                && offset > Math.max(pulledFrom, served)
                // RocketMQ 4 counts one message for a pull that waits.
                && offset >= reached - 1
                && offset <= Math.max(reached, oldMax);
    }

    /** Notes the sender of an old commit. The wait for an untold consumer begins with the first that shows it to be registered. */
    void noteRegistration(Client sender, long nowNanos) {
        if (state == State.UNTOLD && !wasSeenRegistered && (sender.isRegistered() || sender.link.isSecondary())) {
            wasSeenRegistered = true;
            sinceNanos = nowNanos;
        }
    }

    /** Whether the client has not taken the reset, and is not known to ignore it. */
    boolean isBehind() {
        return state == State.UNTOLD || state == State.TOLD;
    }

    /** Whether the client was told, and will ask for its offset again whatever happens. It then gets the latest reset's. */
    boolean willQuery() {
        return state == State.TOLD
                && asked == NONE
                && client.language == Client.Language.JAVA
                && client.style == Client.Style.PUSH;
    }

    /** Whether further work at the client's own offset shows that it ignores the reset. Time alone shows nothing. */
    boolean isOverdue(long nowNanos) {
        boolean isSlow = wasSentRequest && client.language != Client.Language.OTHER && client.acceptsResetRequests();
        return nowNanos - sinceNanos >= (isSlow ? REQUEST_GRACE_NANOS : GRACE_NANOS);
    }

    /** Whether a pull does not continue the previous one. */
    boolean jumpsTo(long offset) {
        return offset < pulledFrom || offset > pulledTo;
    }

    /**
     * Returns whether a commit of a {@code PULLING} client is, or may be, from before the reset. Such a client fetches ahead of its
     * application, so a commit of its old offset can also be the end of a quick replay. To store it too early would skip the replay, and
     * never to store it would freeze the offset. If no later message has been fetched, it is stored once it has stood for longer
     * than a working application needs.
     */
    boolean isOldCommit(long offset, long nowNanos) {
        if (offset < sentTo || offset < oldMin || offset > oldMax) {
            return offset < sentTo;
        }
        sinceNanos = offset == committed ? sinceNanos : nowNanos;
        return offset > pulledTo || offset < pulledFrom || nowNanos - sinceNanos < OLD_COMMIT_NANOS;
    }
}
