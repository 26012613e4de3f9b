package io.tidemark.raft.storage;

import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.thread.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the newest snapshot as config/consumerOffset.json, and keeps the previous one as .bak. Both are copies, so
 * editing them does not affect Raft's snapshot. Runs on its own thread.
 *
 * <p>Once either file exists, it is always complete, even after a crash between any two of these steps:
 *
 * <ol>
 *   <li>Copy the new content to .tmp, overwriting any leftover, and fsync it.
 *   <li>Create a hard link to the current file, and rename the link to .bak.
 *   <li>Rename .tmp to the current file.
 *   <li>Fsync the directory.
 * </ol>
 *
 * <p>A current file that this process did not publish, or that was modified since, may be incomplete. It is replaced,
 * but does not become .bak.
 */
public final class SnapshotPublisher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotPublisher.class);
    private static final String TROUBLE = "publishing";
    private static final int CLOSE_SECONDS_MAX = 10;

    private final DataDirectory directory;
    private final Troubles troubles;
    private final StepHook beforeStep;
    private final Path published;
    private final Path backup;
    private final Path temporary;
    private final Path secondName;
    private final Path source;
    private final AtomicBoolean queued = new AtomicBoolean();
    private final ExecutorService thread;

    /** The fingerprint of the last published file, or null. Accessed only by the publishing thread. */
    private @Nullable Trace last;

    public SnapshotPublisher(DataDirectory directory, Troubles troubles) {
        this(directory, troubles, step -> {});
    }

    SnapshotPublisher(DataDirectory directory, Troubles troubles, StepHook beforeStep) {
        this.directory = directory;
        this.troubles = troubles;
        this.beforeStep = beforeStep;
        this.published = directory.publishedFile();
        this.backup = sibling(".bak");
        this.temporary = sibling(".tmp");
        this.secondName = sibling(".bak.tmp");
        this.source = sibling(".source.tmp");
        this.thread = Threads.pool("snapshot-publish", 1);
    }

    /** Publishes the newest snapshot in the background. Call after a snapshot is saved, loaded or installed. */
    public void publishSoon() {
        if (!queued.compareAndSet(false, true)) {
            return;
        }
        try {
            thread.execute(() -> {
                queued.set(false);
                publish();
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("not published: the node is stopping", e);
        }
    }

    /**
     * Publishes the newest snapshot and waits for the result.
     *
     * @throws IOException if publishing fails or times out
     */
    public void publishNow(Duration longest) throws IOException, InterruptedException {
        try {
            Callable<Boolean> publishing = this::publish;
            if (!thread.submit(publishing).get(longest.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IOException("it was saved, but cannot be published; see the node's warnings (trouble)");
            }
        } catch (RejectedExecutionException e) {
            throw new IOException("it was saved, but not published: the node is stopping", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("it was saved, but not published", e);
        }
    }

    /**
     * Publishes the newest snapshot, and raises a warning on failure. Not thread-safe.
     *
     * @return whether the snapshot is published
     */
    boolean publish() {
        try {
            Optional<NewestSnapshot> newest = NewestSnapshot.find(directory);
            if (newest.isPresent()) {
                publish(newest.get());
            }
            troubles.withdraw(TROUBLE);
            return true;
        } catch (IOException e) {
            LOG.warn("cannot publish the snapshot file={}", published, e);
            troubles.report(TROUBLE, "cannot publish " + published + ": " + e);
            return false;
        }
    }

    private void publish(NewestSnapshot snapshot) throws IOException {
        boolean trusted = last != null && last.isUnchanged(published);
        if (trusted && last != null && last.index() == snapshot.index() && Files.exists(backup)) {
            return;
        }
        beforeStep.before("prepare");
        DurableFiles.createDirectories(DurableFiles.directoryOf(published));
        Files.deleteIfExists(secondName);
        Files.deleteIfExists(source);
        // JRaft deletes a snapshot as soon as a newer one exists. The hard link keeps the file during the copy.
        Files.createLink(source, snapshot.offsets());
        if (trusted || !sameAsSource(published)) {
            replacePublished(trusted);
        }
        if (!Files.exists(backup)) {
            // This is the first file, or the backup was deleted. Both files are identical until the next snapshot.
            beforeStep.before("copy the backup");
            Files.copy(source, secondName);
            DurableFiles.sync(secondName);
            beforeStep.before("put the backup in place");
            Files.move(secondName, backup, StandardCopyOption.ATOMIC_MOVE);
        }
        beforeStep.before("tidy up");
        Files.deleteIfExists(source);
        DurableFiles.syncDirectory(DurableFiles.directoryOf(published));
        last = Trace.of(snapshot.index(), published);
    }

    private void replacePublished(boolean trusted) throws IOException {
        beforeStep.before("copy");
        Files.copy(source, temporary, StandardCopyOption.REPLACE_EXISTING);
        beforeStep.before("force the copy");
        DurableFiles.sync(temporary);
        if (trusted) {
            beforeStep.before("give the published file a second name");
            Files.createLink(secondName, published);
            beforeStep.before("replace the backup");
            Files.move(secondName, backup, StandardCopyOption.ATOMIC_MOVE);
        }
        beforeStep.before("replace the published file");
        Files.move(temporary, published, StandardCopyOption.ATOMIC_MOVE);
    }

    private boolean sameAsSource(Path file) throws IOException {
        return Files.exists(file) && Files.mismatch(file, source) == -1;
    }

    private Path sibling(String suffix) {
        return published.resolveSibling(published.getFileName() + suffix);
    }

    /** Stops publishing, and waits a bounded time for a publication in progress. */
    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
                LOG.warn("still publishing file={}", published);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Called before each step, so that tests can inject a failure. */
    interface StepHook {

        void before(String step) throws IOException;
    }

    /** A fingerprint that detects a replaced or modified file without reading it. */
    private record Trace(
            long index,
            long bytes,
            FileTime modified,
            @Nullable Object key) {

        static Trace of(long index, Path file) throws IOException {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return new Trace(index, attributes.size(), attributes.lastModifiedTime(), attributes.fileKey());
        }

        boolean isUnchanged(Path file) throws IOException {
            return Files.exists(file) && equals(of(index, file));
        }
    }
}
