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
 * Has consumerOffset.json replaced once per interval, if there are new writes and enough disk space. Runs on its own
 * thread; any thread may call {@link #saveNow}.
 *
 * <p>The file is normally a copy of a new Raft snapshot. It is written directly, without a snapshot, while a follower
 * copies the previous snapshot, and for a large table if a restart would gain nothing: little has changed, or the
 * node can {@linkplain PublishedSnapshot start from the file}.
 *
 * <p>JRaft's snapshot timer is not used, for three reasons. With nothing new to save it drops the whole log, so a
 * follower that misses one entry needs a full snapshot. It does not wait for a follower that is copying a snapshot. It
 * halts the node on a full disk.
 */
public final class SnapshotScheduler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotScheduler.class);
    static final String TROUBLE = "snapshot";

    /** From this size on, a snapshot may be left out, which saves writing the table twice. */
    static final long LARGE_BYTES = 8 << 20;

    /** For how long snapshots may be left out. */
    private static final Duration LEFT_OUT_MAX = Duration.ofSeconds(30);

    /** The delay between checks whether a snapshot that is due or requested may start. */
    private static final long PAUSE_MILLIS = 10;

    private final SnapshotSchedule schedule;
    private final FileInterval interval;
    private final DataDirectory directory;
    private final CurrentTable table;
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

    /** The start, end and duration of the last snapshot. Guarded by this. */
    private long begunNanos;

    private long endedNanos;

    private long tookNanos;

    // Statistics. They are read without the lock, because the lock is held during file I/O.

    private final AtomicLong failures = new AtomicLong();
    private volatile long newestIndex;
    private volatile long newestBytes;
    private volatile long freeBytes;
    private volatile long writingNanos;

    /** The last time at which all applied writes were known to be in a snapshot. */
    private volatile long savedNanos;

    /**
     * Snapshot statistics.
     *
     * @param index the last log index in the newest snapshot
     * @param bytes the size of the newest snapshot
     * @param took the duration of the last snapshot
     * @param age the time since a snapshot last included all applied writes
     * @param failures snapshots that failed or could not start, for example on a full disk
     * @param freeBytes free space on the snapshots' disk
     */
    public record Figures(long index, long bytes, Duration took, Duration age, long failures, long freeBytes) {}

    /**
     * Creates the scheduler.
     *
     * @param takeSnapshot {@code Node::snapshot}
     * @param followers see {@link TidemarkServiceFactory#followerReads}
     */
    public SnapshotScheduler(
            SnapshotSchedule schedule,
            DataDirectory directory,
            CurrentTable table,
            Consumer<Closure> takeSnapshot,
            FollowerReads followers,
            SnapshotBallast ballast,
            SnapshotPublisher publisher,
            Troubles troubles) {
        this(
                schedule,
                directory,
                table,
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
            CurrentTable table,
            Consumer<Closure> takeSnapshot,
            FollowerReads followers,
            SnapshotBallast ballast,
            SnapshotPublisher publisher,
            Troubles troubles,
            DiskSpace.Probe freeSpace,
            LongSupplier nanoTime) {
        this.schedule = schedule;
        this.directory = directory;
        this.table = table;
        this.takeSnapshot = takeSnapshot;
        this.followers = followers;
        this.ballast = ballast;
        this.publisher = publisher;
        this.troubles = troubles;
        this.freeSpace = freeSpace;
        this.nanoTime = nanoTime;
        this.begunNanos = nanoTime.getAsLong();
        this.interval = new FileInterval(schedule.interval(), begunNanos);
        this.endedNanos = begunNanos;
        this.savedNanos = begunNanos;
    }

    /** Starts the schedule. The first snapshot is due within one interval. */
    public void start() {
        // Randomize the phase. Nodes that start together would otherwise always write snapshots at the same time, and
        // a commit needs the disks of a majority.
        interval.advance(
                ThreadLocalRandom.current().nextLong(schedule.interval().toNanos()));
        try {
            requireSpace(NewestSnapshot.find(directory)); // initializes the statistics
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("the initial free space check failed; the first interval will report it", e);
        }
        thread.start();
    }

    /** Returns the statistics. Never blocks. */
    public Figures figures() {
        return new Figures(
                newestIndex,
                newestBytes,
                Duration.ofNanos(writingNanos),
                Duration.ofNanos(nanoTime.getAsLong() - savedNanos),
                failures.get(),
                freeBytes);
    }

    /** The result of one attempt to start a snapshot. */
    enum Outcome {
        NOT_YET,
        IN_FLIGHT,
        NOTHING_NEW,
        FOLLOWER_COPIES,
        NO_SPACE,
        FILE_ONLY,
        BEGUN
    }

    private enum Occasion {
        INTERVAL,
        REQUEST,
        STOP
    }

    /**
     * Takes a snapshot if there are new writes, and waits for it. Used for a graceful shutdown.
     *
     * @return whether all writes applied before the call are saved
     */
    public boolean saveNow(Duration longest) throws InterruptedException {
        long deadline = System.nanoTime() + longest.toNanos();
        long wanted = table.index();
        await(deadline);
        Outcome outcome = begin(Occasion.STOP);
        await(deadline);
        return outcome == Outcome.NOTHING_NEW || isSaved(wanted);
    }

    /**
     * Takes a snapshot that includes {@code wanted}, unless one exists, then waits for it. The
     * snapshot starts after a pause as long as the previous one took, so repeated requests use at most half of the
     * time. The pause is capped at a quarter of {@code longest}, to leave time for a large snapshot.
     *
     * @param wanted an applied index
     * @return the saved index
     * @throws IOException with the reason why the snapshot was not taken
     */
    public long saveRequested(long wanted, Duration longest) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + longest.toNanos();
        await(deadline);
        for (long saved = savedIndex(); saved < wanted; saved = savedIndex()) {
            // JRaft's applied index trails the table's briefly, or forever if JRaft has failed.
            boolean savable = table.index() >= wanted;
            switch (savable && isRested(longest) ? begin(Occasion.REQUEST) : Outcome.NOT_YET) {
                case BEGUN -> {
                    await(deadline);
                    if (savedIndex() == saved) {
                        throw new IOException("it failed or timed out, see the node's log");
                    }
                }
                case IN_FLIGHT -> await(deadline);
                case FOLLOWER_COPIES -> throw new IOException("a follower is copying the previous snapshot; try again");
                case NO_SPACE -> throw new IOException("the disk is nearly full, see the node's warnings (trouble)");
                case NOTHING_NEW, NOT_YET, FILE_ONLY -> pause();
            }
            if (System.nanoTime() >= deadline) {
                throw new IOException(
                        "the snapshot did not finish within " + longest.toSeconds() + " s, see the node's log");
            }
        }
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

    /** Starts a snapshot if one is due. */
    Outcome tick() {
        return interval.isDue(nanoTime.getAsLong()) ? begin(Occasion.INTERVAL) : Outcome.NOT_YET;
    }

    /** Records that the publisher has replaced the file, or found it current. Never blocks. */
    public void fileIsCurrent() {
        interval.finished(nanoTime.getAsLong());
    }

    private Outcome begin(Occasion occasion) {
        CompletableFuture<Status> result;
        synchronized (this) {
            if (inFlight != null) {
                return Outcome.IN_FLIGHT;
            }
            try {
                Optional<NewestSnapshot> newest = NewestSnapshot.find(directory);
                // Check space first, even with nothing to save. A follower may have to install the leader's snapshot,
                // and JRaft halts the node if that does not fit.
                requireSpace(newest);
                if (table.index() <= newest.map(NewestSnapshot::index).orElse(0L)) {
                    troubles.withdraw(TROUBLE);
                    savedNanos = nanoTime.getAsLong();
                    interval.started(savedNanos);
                    // The published file may be missing, or publishing may have failed on a full disk.
                    publisher.publishSoon();
                    return Outcome.NOTHING_NEW;
                }
                boolean copied = followers.any() && directory.logBytes() <= schedule.logBytesMax();
                if (occasion == Occasion.INTERVAL && (copied || mayLeaveOut())) {
                    interval.started(nanoTime.getAsLong());
                    publisher.publishTableSoon();
                    return Outcome.FILE_ONLY;
                }
                if (occasion == Occasion.REQUEST && copied) {
                    return Outcome.FOLLOWER_COPIES;
                }
                ballast.hold();
            } catch (IOException e) {
                interval.started(nanoTime.getAsLong());
                report("no snapshot was taken: " + e.getMessage());
                return Outcome.NO_SPACE;
            }
            result = new CompletableFuture<>();
            inFlight = result;
            begunNanos = nanoTime.getAsLong();
            interval.started(begunNanos);
        }
        takeSnapshot.accept(status -> ended(status, result));
        return Outcome.BEGUN;
    }

    private boolean canStartFromFile() throws IOException {
        return table.membersIndex() <= newestIndex
                && !troubles.isReported(SnapshotPublisher.TROUBLE)
                && directory.logBytes() <= schedule.logBytesMax() / 4;
    }

    private boolean mayLeaveOut() throws IOException {
        return newestBytes >= LARGE_BYTES
                && nanoTime.getAsLong() - savedNanos < LEFT_OUT_MAX.toNanos()
                && (table.isQuickToReplay() || canStartFromFile())
                && !troubles.isReported(TROUBLE);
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
            // EBUSY and ESTALE are harmless: the leader's snapshot is being installed, or is newer than this one.
            report("the snapshot failed: " + status.getErrorMsg());
        }
        result.complete(status);
    }

    private void noteNewest() {
        try {
            note(NewestSnapshot.find(directory));
        } catch (IOException e) {
            LOG.debug("cannot read the size of the new snapshot; will retry in the next interval", e);
        }
    }

    private void report(String line) {
        failures.incrementAndGet();
        LOG.warn("{}; keeping the previous snapshot and retrying in the next interval", line);
        troubles.report(TROUBLE, line);
    }

    private boolean isSaved(long index) {
        try {
            return index <= savedIndex();
        } catch (IOException e) {
            LOG.warn("cannot determine the newest snapshot in directory={}", directory.snapshots(), e);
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

    /** The due time can move forward during a pause, and it passes unused while a snapshot is in flight. */
    private long pauseNanos() {
        long dueNanos = interval.nanosUntilDue(nanoTime.getAsLong());
        return dueNanos <= 0
                ? TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS)
                : Math.min(dueNanos, schedule.interval().toNanos() / 10);
    }

    private void run() {
        try {
            while (!closed.await(pauseNanos(), TimeUnit.NANOSECONDS)) {
                try {
                    Outcome unused = tick();
                } catch (RuntimeException e) {
                    // Without snapshots the log grows without bound, so report the failure and keep trying.
                    LOG.error("the snapshot failed unexpectedly", e);
                    report("no snapshot was taken: " + e);
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("interrupted, no more snapshots are taken", e);
        }
    }

    /** Stops the schedule without waiting for a snapshot in progress. */
    @Override
    public void close() {
        closed.countDown();
    }
}
