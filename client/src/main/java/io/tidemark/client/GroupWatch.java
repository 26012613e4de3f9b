package io.tidemark.client;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.GroupChangesBody;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.WatchGroupRequestHeader;
import io.tidemark.core.protocol.WatchResponseHeader;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running watch of one group, see {@link TidemarkClient#watch}. It calls its {@link GroupListener} on a daemon thread
 * of its own, and polls for the next changes only after the listener returns. Thread-safe.
 */
public final class GroupWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GroupWatch.class);

    /** The pause before a retry. Most failures have already taken a whole deadline. */
    private static final long PAUSE_MILLIS = 100;

    private record Poll(WatchResponseHeader header, List<OffsetChange> changes) {}

    private final String group;
    private final GroupListener listener;
    private final Calls calls;
    private final AdmissionControl admission;
    private final BooleanSupplier clientClosed;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile @Nullable Throwable failure;

    GroupWatch(
            String group,
            GroupListener listener,
            Calls calls,
            AdmissionControl admission,
            BooleanSupplier clientClosed) {
        this.group = group;
        this.listener = listener;
        this.calls = calls;
        this.admission = admission;
        this.clientClosed = clientClosed;
    }

    /** Lists the group on the calling thread, so that the caller gets a rejection, and starts the watch's thread. */
    void start() throws TidemarkException {
        long since =
                admission.await(poll(WatchGroupRequestHeader.START)).header().revision();
        GroupDescription first = describe();
        Thread thread = new Thread(() -> run(first, since), "tidemark-client-watch");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Waits until the watch ends. Returns normally if the watch or its client was closed.
     *
     * @throws TidemarkException if a rejection ended the watch, for example because the account lost its permission
     * @throws RuntimeException if the listener threw it, which also ends the watch
     */
    public void await() throws TidemarkException, InterruptedException {
        ended.await();
        Throwable cause = failure;
        if (cause instanceof TidemarkException rejection) {
            throw rejection.thrownHere();
        } else if (cause instanceof RuntimeException thrown) {
            throw thrown;
        } else if (cause instanceof Error error) {
            throw error;
        } else if (cause != null) {
            throw new IllegalStateException("the thread of the watch was interrupted", cause);
        }
    }

    /** Ends the watch. Does not wait for a call of the listener that is in progress. The listener may call this. */
    @Override
    public void close() {
        ended.countDown();
    }

    private boolean isOpen() {
        return ended.getCount() > 0 && !clientClosed.getAsBoolean();
    }

    private void run(GroupDescription first, long since) {
        try {
            follow(first, since);
        } catch (TidemarkException | InterruptedException | RuntimeException | Error e) {
            if (isOpen()) {
                LOG.warn("the watch of group={} has ended", group, e);
                failure = e;
            }
        } finally {
            ended.countDown();
        }
    }

    private void follow(GroupDescription first, long start) throws TidemarkException, InterruptedException {
        long since = start;
        long listed = deliver(first);
        boolean relist = false;
        while (isOpen()) {
            try {
                if (relist) {
                    listed = deliver(describe());
                    relist = false;
                }
                Poll poll = admission.awaitUncounted(poll(since));
                since = poll.header().revision();
                relist = poll.header().relist();
                if (!relist) {
                    deliver(poll.changes(), listed);
                }
            } catch (UnavailableException | BusyException e) {
                if (Thread.interrupted()) {
                    throw e;
                }
                if (!ended.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS) && isOpen()) {
                    listener.retrying(e);
                }
            }
        }
    }

    private long deliver(GroupDescription description) {
        if (isOpen()) {
            listener.listed(description);
        }
        return description.revision();
    }

    /** Delivers the changes that the latest listing does not include. */
    private void deliver(List<OffsetChange> changes, long listedRevision) {
        List<OffsetChange> newer = changes.stream()
                .filter(change -> change.revision() > listedRevision)
                .toList();
        if (!newer.isEmpty() && isOpen()) {
            listener.changed(newer);
        }
    }

    private GroupDescription describe() throws TidemarkException {
        return admission.await(calls.describeGroup(group, ReadOptions.linearizable()));
    }

    private Call<Poll> poll(long since) {
        ExtFields fields = new WatchGroupRequestHeader(group, since, calls.longPollMillis()).toFields();
        return calls.single(
                1,
                Request.read(RequestCode.WATCH_GROUP, fields),
                response -> new Poll(
                        WatchResponseHeader.from(response.fields()),
                        GroupChangesBody.decode(response.body()).changes().stream()
                                .map(this::change)
                                .toList()));
    }

    private OffsetChange change(GroupChangesBody.Change change) {
        return new Results.Change(
                PositionKey.of(change.broker(), change.topic(), group, change.queueId()),
                change.before(),
                change.after(),
                change.revision(),
                change.timeMillis());
    }
}
