package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.thread.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a snapshot every few seconds, when there is something to save and it can be saved. A thread of its own; {@link
 * #saveNow} from any.
 *
 * <p>JRaft's own timer is not used: with nothing new to save it drops all of the log, and then a follower that misses
 * one entry needs the whole snapshot; it does not wait for a follower that copies one; and on a full disk it halts the
 * node.
 */
public final class SnapshotScheduler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotScheduler.class);
    private static final String TROUBLE = "snapshot";

    /** Between two looks at whether a snapshot that was asked for may begin. */
    private static final long PAUSE_MILLIS = 10;

    private final SnapshotSchedule schedule;
    private final DataDirectory directory;
    private final LongSupplier appliedIndex;
    private final Consumer<Closure> takeSnapshot;
    private final FollowerReads followers;
    private final SnapshotBallast ballast;
    private final SnapshotPublisher publisher;
    private final Troubles troubles;
    private final DiskSpace.Probe freeSpace;
    private final LongSupplier nanoTime;
    private final Thread thread = Threads.create("snapshot-scheduler", this::run);

    private final CountDownLatch closed = new CountDownLatch(1);

    /** The snapshot that is being taken, or null. Guarded by this. */
    private @Nullable CompletableFuture<Status> inFlight;

    /** When the last one was begun, when it ended, and how long it took. Guarded by this. */
    private long begunNanos;

    private long endedNanos;

    private long tookNanos;

    /** How long the one before it took; 0 when there was none. Guarded by this. */
    private long tookBeforeNanos;

    // What is told of snapshots, apart from the lock, which is held while files are looked at.

    private final AtomicLong failures = new AtomicLong();
    private volatile long newestIndex;
    private volatile long newestBytes;
    private volatile long freeBytes;
    private volatile long writingNanos;

    /** The last moment at which all that was applied was saved, as far as this process has looked. */
    private volatile long savedNanos;

    /**
     * What is known of the snapshots.
     *
     * @param index where the newest ends
     * @param bytes its size
     * @param took how long the last one took
     * @param age how long ago everything that was applied was saved
     * @param failures how often none was taken, for want of space too, or it failed
     * @param freeBytes what was free on its disk
     */
    public record Figures(long index, long bytes, Duration took, Duration age, long failures, long freeBytes) {}

    /**
     * @param appliedIndex the index of the last entry that is applied to the table
     * @param takeSnapshot {@code Node::snapshot}
     * @param followers see {@link TidemarkServiceFactory#followerReads}
     */
    public SnapshotScheduler(
            SnapshotSchedule schedule,
            DataDirectory directory,
            LongSupplier appliedIndex,
            Consumer<Closure> takeSnapshot,
            FollowerReads followers,
            SnapshotBallast ballast,
            SnapshotPublisher publisher,
            Troubles troubles) {
        this(
                schedule,
                directory,
                appliedIndex,
                takeSnapshot,
                followers,
                ballast,
                publisher,
                troubles,
                DiskSpace::usableBytes,
                System::nanoTime);
    }

    SnapshotScheduler(
            SnapshotSchedule schedule,
            DataDirectory directory,
            LongSupplier appliedIndex,
            Consumer<Closure> takeSnapshot,
            FollowerReads followers,
            SnapshotBallast ballast,
            SnapshotPublisher publisher,
            Troubles troubles,
            DiskSpace.Probe freeSpace,
            LongSupplier nanoTime) {
        this.schedule = schedule;
        this.directory = directory;
        this.appliedIndex = appliedIndex;
        this.takeSnapshot = takeSnapshot;
        this.followers = followers;
        this.ballast = ballast;
        this.publisher = publisher;
        this.troubles = troubles;
        this.freeSpace = freeSpace;
        this.nanoTime = nanoTime;
        this.begunNanos = nanoTime.getAsLong();
        this.endedNanos = begunNanos;
        this.savedNanos = begunNanos;
    }

    /** Begins; the first snapshot comes within an interval. */
    public void start() {
        synchronized (this) {
            // Nodes that were started together would write theirs at once for ever, and a commit needs the disks of
            // two.
            begunNanos -=
                    ThreadLocalRandom.current().nextLong(schedule.interval().toNanos());
        }
        try {
            requireSpace(NewestSnapshot.find(directory)); // so that there is something to tell
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("the first interval tells of it", e);
        }
        thread.start();
    }

    /** What is known of the snapshots; waits for nothing. */
    public Figures figures() {
        return new Figures(
                newestIndex,
                newestBytes,
                Duration.ofNanos(writingNanos),
                Duration.ofNanos(nanoTime.getAsLong() - savedNanos),
                failures.get(),
                freeBytes);
    }

    /** What became of one look at the clock. */
    enum Outcome {
        NOT_YET,
        IN_FLIGHT,
        NOTHING_NEW,
        FOLLOWER_COPIES,
        NO_SPACE,
        BEGUN
    }

    /**
     * Takes a snapshot now, if there is anything to save, and waits for it: for an ordered stop.
     *
     * @return whether everything is saved that was applied before; the node may apply more meanwhile
     */
    public boolean saveNow(Duration longest) throws InterruptedException {
        long deadline = System.nanoTime() + longest.toNanos();
        long wanted = appliedIndex.getAsLong();
        await(deadline);
        Outcome outcome = begin(true);
        await(deadline);
        return outcome == Outcome.NOTHING_NEW || isSaved(wanted);
    }

    /**
     * Takes a snapshot that goes as far as {@code wanted}, unless there is one, waits for it, and publishes it. It begins
     * when the last one is over for as long as it took, so that whoever asks again and again fills half of the time at most;
     * or for a quarter of {@code longest}, so that the rest leaves time for a large one.
     *
     * @param wanted an index that is applied
     * @return the index that is saved
     * @throws IOException tells why it was not taken, or is not published
     */
    public long saveRequested(long wanted, Duration longest) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + longest.toNanos();
        await(deadline);
        for (long saved = savedIndex(); saved < wanted; saved = savedIndex()) {
            // JRaft hears a moment after the table that an entry is applied, or never when it has failed.
            boolean savable = appliedIndex.getAsLong() >= wanted;
            switch (savable && isRested(longest) ? begin(false) : Outcome.NOT_YET) {
                case BEGUN -> {
                    await(deadline);
                    if (savedIndex() == saved) {
                        throw new IOException("it failed or takes too long, see the node's log");
                    }
                }
                case IN_FLIGHT -> await(deadline);
                case FOLLOWER_COPIES -> throw new IOException("a follower copies the one before; ask again");
                case NO_SPACE -> throw new IOException("the disk is nearly full, see the node's trouble");
                case NOTHING_NEW, NOT_YET -> pause();
            }
            if (System.nanoTime() >= deadline) {
                throw new IOException("it did not end within " + longest.toSeconds() + " s, see the node's log");
            }
        }
        publisher.publishNow(longest);
        return savedIndex();
    }

    private synchronized boolean isRested(Duration longest) {
        return nanoTime.getAsLong() - endedNanos >= Math.min(tookNanos, longest.toNanos() / 4);
    }

    private void pause() throws IOException, InterruptedException {
        if (closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
            throw new IOException("the node is stopping");
        }
    }

    /** Looks once whether it is time, and begins. */
    Outcome tick() {
        synchronized (this) {
            // A large table makes every snapshot slow, a disk that hung or code that is cold only one.
            long period = Math.max(schedule.interval().toNanos(), 10 * Math.min(tookNanos, tookBeforeNanos));
            if (nanoTime.getAsLong() - begunNanos < period) {
                return Outcome.NOT_YET;
            }
        }
        return begin(false);
    }

    private Outcome begin(boolean regardlessOfFollowers) {
        CompletableFuture<Status> result;
        synchronized (this) {
            if (inFlight != null) {
                return Outcome.IN_FLIGHT;
            }
            try {
                Optional<NewestSnapshot> newest = NewestSnapshot.find(directory);
                // Before anything else: a follower with nothing to save may have to install a snapshot of the leader's,
                // and JRaft ends it when that finds no room.
                requireSpace(newest);
                if (appliedIndex.getAsLong()
                        <= newest.map(NewestSnapshot::index).orElse(0L)) {
                    troubles.withdraw(TROUBLE);
                    begunNanos = nanoTime.getAsLong();
                    savedNanos = begunNanos;
                    // Its file may be missing, or not have been published for want of space.
                    publisher.publishSoon();
                    return Outcome.NOTHING_NEW;
                }
                if (!regardlessOfFollowers && followers.any() && directory.logBytes() <= schedule.logBytesMax()) {
                    return Outcome.FOLLOWER_COPIES;
                }
                ballast.hold();
            } catch (IOException e) {
                begunNanos = nanoTime.getAsLong();
                report("no snapshot was taken: " + e.getMessage());
                return Outcome.NO_SPACE;
            }
            result = new CompletableFuture<>();
            inFlight = result;
            begunNanos = nanoTime.getAsLong();
        }
        takeSnapshot.accept(status -> ended(status, result));
        return Outcome.BEGUN;
    }

    private void requireSpace(Optional<NewestSnapshot> newest) throws IOException {
        note(newest);
        long needed = newestBytes + newestBytes / 2 + schedule.reserveBytes();
        long free = freeSpace.freeBytes(directory.snapshots());
        freeBytes = free;
        if (free < needed) {
            throw new IOException("free=" + free + " needed=" + needed + " directory=" + directory.snapshots()
                    + "; free space on that disk");
        }
    }

    private void note(Optional<NewestSnapshot> newest) throws IOException {
        newestIndex = newest.map(NewestSnapshot::index).orElse(0L);
        newestBytes = newest.isPresent() && Files.exists(newest.get().offsets())
                ? Files.size(newest.get().offsets())
                : 0;
    }

    private void ended(Status status, CompletableFuture<Status> result) {
        synchronized (this) {
            endedNanos = nanoTime.getAsLong();
            tookBeforeNanos = tookNanos;
            tookNanos = endedNanos - begunNanos;
            inFlight = null;
            if (status.isOk()) {
                writingNanos = tookNanos;
                savedNanos = begunNanos;
                noteNewest();
            }
        }
        if (status.isOk()) {
            troubles.withdraw(TROUBLE);
            publisher.publishSoon();
        } else if (status.getCode() != RaftError.EBUSY.getNumber()
                && status.getCode() != RaftError.ESTALE.getNumber()) {
            // Those two mean that a snapshot of the leader's is being installed, or is newer than ours.
            report("the snapshot failed: " + status.getErrorMsg());
        }
        result.complete(status);
    }

    private void noteNewest() {
        try {
            note(NewestSnapshot.find(directory));
        } catch (IOException e) {
            LOG.debug("cannot look at the snapshot that was taken, the next interval does", e);
        }
    }

    private void report(String line) {
        failures.incrementAndGet();
        LOG.warn("{}; the last one stays, and the next interval tries again", line);
        troubles.report(TROUBLE, line);
    }

    private boolean isSaved(long index) {
        try {
            return index <= savedIndex();
        } catch (IOException e) {
            LOG.warn("cannot tell what is saved directory={}", directory.snapshots(), e);
            return false;
        }
    }

    private long savedIndex() throws IOException {
        return NewestSnapshot.find(directory).map(NewestSnapshot::index).orElse(0L);
    }

    private void await(long deadlineNanos) throws InterruptedException {
        CompletableFuture<Status> present;
        synchronized (this) {
            present = inFlight;
        }
        if (present == null) {
            return;
        }
        try {
            Status unused = present.get(Math.max(1, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            LOG.warn("a snapshot is still being taken", e);
        }
    }

    private void run() {
        // Fine enough for the shortest interval that makes sense; a look costs little.
        long pauseMillis = Math.max(1, Math.min(100, schedule.interval().toMillis() / 4));
        try {
            while (!closed.await(pauseMillis, TimeUnit.MILLISECONDS)) {
                try {
                    Outcome unused = tick();
                } catch (RuntimeException e) {
                    // Without snapshots the log grows without bound, so this goes on trying, and says so.
                    LOG.error("the snapshot failed in an unforeseen way", e);
                    report("no snapshot was taken: " + e);
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("interrupted, no more snapshots are taken", e);
        }
    }

    /** Takes no more snapshots; one that is being taken is not waited for. */
    @Override
    public void close() {
        closed.countDown();
    }
}
