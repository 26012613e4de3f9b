package io.tidemark.broker.sync.reset;

import static java.util.Comparator.comparingLong;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.sync.report.Invariant;
import io.tidemark.broker.wire.ResetSign;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A reset in the full mode. It redirects pulls and drops old commits, as the {@link Reader} of each client decides. */
final class EnforcedReset extends Reset {
    /** A consumer commits each of its queues every 5 s. */
    private static final long HOLDER_NANOS = SECONDS.toNanos(20);

    /** How long a commit may take from the plug-in's hook to the table. */
    private static final long IN_FLIGHT_NANOS = SECONDS.toNanos(1);

    enum Origin {
        /** Tidemark's, on an attached broker. */
        TIDEMARK,
        /** Tidemark's, in a load. A stock broker that has restarted would redirect no pull. */
        LOAD,
        /** An admin tool's, at the broker. Tidemark does not hold it, but the lineage lists it while it waits. */
        BROKER
    }

    final Origin origin;

    /** Whether an admin tool has made the reset, at this master or at an earlier one. */
    boolean isOfTool;

    private final List<Reader> readers = new ArrayList<>(1);

    /** The lowest offset that a consumer may have from before the reset, and the one up to which the group had pulled. */
    final long oldest;

    final long reached;

    /** Whether an earlier reset may still move a consumer's commits back. */
    final boolean replacesOpenReset;

    /** The reset's age when the table was last checked. */
    private long checkedNanos;

    /** When Tidemark's hold of a followed reset ends, and when to end the queue's long polls. */
    private long releaseNanos = now();

    private @Nullable Long wakeNanos;

    /** Takes over the offsets and requests that consumers may still have from an earlier reset, or from before it. */
    EnforcedReset(ResetQueue queue, long from, long target, Origin origin, @Nullable EnforcedReset earlier) {
        super(queue, from, target);
        this.origin = origin;
        EnforcedReset open = earlier != null && earlier.readers.stream().noneMatch(Reader::isCurrent) ? earlier : null;
        this.replacesOpenReset = open != null;
        this.oldest = Math.min(from, open == null ? from : open.oldest);
        this.reached = Math.max(Math.max(from, queue.served()), open == null ? from : open.reached);
        if (earlier != null) {
            earlier.readers.stream()
                    .map(reader -> reader.succeed(this))
                    .filter(Objects::nonNull)
                    .forEach(readers::add);
            wakeNanos = earlier.wakeNanos;
        }
    }

    /** Moves the position to the target, and returns whether the reset is in effect. POP consumers get only assigned resets. */
    boolean start() {
        if (origin != Origin.BROKER) {
            return queue.moveTo(target);
        }
        // RocketMQ has already assigned a tool's reset, or has sent it, so nothing can be taken back.
        queue.store(target);
        if (queue.isServerSide()) {
            queue.assigned();
        } else {
            queue.assign(target);
        }
        return true;
    }

    @Override
    void query(Sender sender, long offset) {
        reader(sender.client).query(sender, offset);
    }

    @Override
    long pull(Sender sender, long offset, long messages) {
        long redirect = reader(sender.client).pull(sender, offset, messages);
        // The reader has decided this pull, so RocketMQ must not.
        if (!sender.lacksSubscription() || !waits()) {
            queue.unassign();
        }
        return redirect;
    }

    /** As in RocketMQ 5, a commit that is awaited is ignored only while the reset waits. */
    @Override
    boolean commit(Sender sender, long offset) {
        boolean isProgress = reader(sender.client).commit(sender, offset);
        if (waits()) {
            return offset == target;
        }
        queue.unassign();
        if (!isProgress && !isLost()) {
            prolong();
        }
        return isProgress || sender.waits || (isLost() && status().sign != ResetSign.PASSED);
    }

    /** Once no commit can be in flight, only a local proxy's POP moves the table. */
    @Override
    void catchUp() {
        super.catchUp();
        long oldMax = checkedNanos < IN_FLIGHT_NANOS ? Math.max(target, reached) : target;
        if (waits() && queue.isGone() && queue.stored() > oldMax) {
            follow(null);
        }
        checkedNanos = ageNanos();
    }

    /** Repairs the table if a commit that was in flight has overwritten the target. */
    @Override
    void beforeRequest() {
        if (waits() && queue.stored() != target) {
            queue.store(target);
        }
    }

    /** Also forgets the clients that have left. One that reconnects may still handle a request 220 for as long as it has time for that. */
    @Override
    boolean tick() {
        Invariant.check(
                waits() || !isHeld() || releaseNanos - now() <= Reader.DOUBT_NANOS, "a followed reset's hold ends");
        if (wakeNanos != null && now() - wakeNanos >= 0) {
            wakeNanos = null;
            queue.endLongPolls();
        }
        readers.removeIf(reader -> !reader.client().link.isOpen() && reader.idleNanos() >= REQUEST_GRACE_NANOS);
        return super.tick();
    }

    /**
     * Reports that a client has continued from the target, or from its group's offset.
     *
     * @param own the lowest offset that it had before, or {@link #NONE}
     * @param holdNanos for how long it could undo the reset with a commit to a restarted broker
     */
    void follow(Client client, long own, long holdNanos) {
        releaseNanos = isFollowed() ? Math.min(releaseNanos, now() + holdNanos) : now() + holdNanos;
        if (origin == Origin.LOAD && own == target && waits()) {
            become(ResetSign.UNSEEN, client, own);
        } else if (!isFollowed() || super.status().sign == ResetSign.UNMOVED) {
            followedBy(client, own != NONE);
        }
    }

    @Override
    void follow(@Nullable Client holder) {
        boolean hasCache = holder != null && holder.style == Client.Style.PULL && from < Math.min(target, reached);
        ResetSign seen = hasCache ? ResetSign.CONTINUED_WITH_CACHE : ResetSign.CONTINUED;
        become(origin == Origin.LOAD ? ResetSign.CONTINUED_AFTER_LOAD : seen, holder, from);
    }

    void release() {
        releaseNanos = now();
    }

    void endLongPollsWithin(long nanos) {
        wakeNanos = wakeNanos == null ? now() + nanos : Math.min(wakeNanos, now() + nanos);
    }

    /** Returns a client's reader, which is created if necessary. */
    Reader reader(Client client) {
        Reader found = null;
        for (Reader reader : new ArrayList<>(readers)) {
            if (found != null && found.client().is(client) && reader.client().is(client)) {
                Reader joined = found.join(reader);
                readers.remove(joined.equals(found) ? reader : found);
                found = joined;
            } else if (reader.client().is(client)
                    || (found == null && reader.client().mayBe(client))) {
                found = reader;
            }
        }
        if (found == null) {
            found = new Reader(this, client);
            readers.add(found);
        }
        found.reconnect(client);
        return found;
    }

    @Override
    boolean isHeld() {
        return origin != Origin.BROKER && (waits() || (isFollowed() && now() - releaseNanos < 0));
    }

    @Override
    boolean isForced() {
        return origin != Origin.LOAD && super.isForced();
    }

    /** Even after one consumer has followed, the reset waits for another that still commits an old offset. */
    @Override
    ResetStatus status() {
        long idleMax = waits() ? Long.MAX_VALUE : isLost() ? NONE : Math.min(ageNanos(), HOLDER_NANOS - 1);
        return readers.stream()
                .filter(reader -> reader.idleNanos() <= idleMax
                        && (waits() || reader.client().isRegistered()))
                .sorted(comparingLong(Reader::idleNanos))
                .map(Reader::awaited)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(() -> isFollowed() && isHeld()
                        ? new ResetStatus(ResetSign.DRAINING, null, target, NONE)
                        : super.status());
    }
}
