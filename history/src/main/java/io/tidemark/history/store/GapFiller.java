package io.tidemark.history.store;

import io.tidemark.core.codec.ByteReader;
import io.tidemark.core.codec.ByteWriter;
import io.tidemark.raft.PeerMessages;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.thread.Threads;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies missing history into this node's store, from the file {@code history.import} and from the other nodes. Its
 * thread fetches the parts, and the writer's thread stores them between other tasks.
 *
 * <pre>
 * request:   text cursor; for the first part "", followed by the wanted Span
 * response:  text next cursor, sized part
 * </pre>
 */
final class GapFiller implements AutoCloseable {

    static final String CHANNEL = "history";

    private static final Logger LOG = LoggerFactory.getLogger(GapFiller.class);

    private static final String IMPORT_WARNING = "history import";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A gap that no node can fill is retried at most this many intervals apart. */
    private static final int PAUSE_MAX = 60;

    private final HistoryWriter writer;
    private final PeerMessages peers;
    private final Path importFile;
    private final Troubles troubles;
    private final ScheduledExecutorService thread = Threads.scheduler("tidemark-history-filler");

    /** The missing ranges that the other nodes are known to lack too. */
    private volatile List<Span> settled = List.of();

    // The remaining fields are used by the filler's thread only.
    private boolean fileTried;
    private List<Span> tried = List.of();
    private int pause;
    private int skipped;

    /** Supplies the records of the next part. */
    private interface Source {
        byte[] next() throws IOException, InterruptedException;
    }

    GapFiller(HistoryWriter writer, PeerMessages peers, Path importFile, Troubles troubles) {
        this.writer = writer;
        this.peers = peers;
        this.importFile = importFile;
        this.troubles = troubles;
    }

    void start(Duration interval) {
        Future<?> unused = thread.scheduleWithFixedDelay(
                this::check, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Whether history is missing that a file or another node may still supply. Thread-safe. */
    boolean isFilling(RecordedSpans coverage) {
        return !settled.containsAll(coverage.missing());
    }

    private void check() {
        HistoryStore store = writer.store();
        if (store == null || store.recordingSince() == null) {
            return;
        }
        try {
            importFile(store);
            if (isDue(store.coverage().missing())) {
                fill(store);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("cannot fill the gaps in the history", e);
        }
    }

    private void importFile(HistoryStore store) throws InterruptedException {
        if (!Files.exists(importFile)) {
            troubles.withdraw(IMPORT_WARNING);
        } else if (!fileTried) {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(importFile))) {
                copy(store, () -> Parts.unpack(in));
                if (in.read() >= 0) {
                    throw new IOException("more data follows its first export, which is all that was imported");
                }
                Files.delete(importFile);
                LOG.info("imported the history in {}, and deleted the file", importFile);
            } catch (IOException e) {
                // The writer reports a failure of the store, and the import then starts again.
                fileTried = writer.store() == store && !thread.isShutdown();
                if (fileTried) {
                    String line = "cannot import " + importFile + ": " + e.getMessage()
                            + "; delete the file, or replace it and restart the node";
                    LOG.warn("{}", line);
                    troubles.report(IMPORT_WARNING, line);
                }
            }
        }
        fileTried |= !Files.exists(importFile);
    }

    private boolean isDue(List<Span> missing) {
        if (!missing.equals(tried)) {
            tried = missing;
            pause = 0;
            skipped = 0;
        }
        if (missing.isEmpty() || skipped++ < pause) {
            return false;
        }
        skipped = 0;
        pause = Math.min(2 * pause + 1, PAUSE_MAX);
        return true;
    }

    /** Copies pieces until no node has more. */
    private void fill(HistoryStore store) throws InterruptedException {
        List<Span> missing;
        boolean anyResponse;
        do {
            missing = store.coverage().missing();
            List<String> members = peers.others();
            anyResponse = members.isEmpty();
            for (String member : members) {
                anyResponse |= fillFrom(member, store);
            }
        } while (!missing.equals(store.coverage().missing()));
        if (missing.isEmpty()) {
            LOG.info("copied the missing history from the other nodes");
        } else if (anyResponse) {
            settled = missing;
        } else {
            // Reads count as incomplete until a node responds, so the next attempt must not wait.
            pause = 0;
        }
    }

    /** Copies one piece of each gap. Returns whether the member responded. */
    private boolean fillFrom(String member, HistoryStore store) throws InterruptedException {
        try {
            for (Span gap : store.coverage().missing()) {
                copy(store, new PeerSource(member, gap));
            }
            return true;
        } catch (IOException e) {
            LOG.debug("cannot copy history from {}", member, e);
            return false;
        }
    }

    private final class PeerSource implements Source {

        private final String member;
        private final ByteWriter request = new ByteWriter();

        PeerSource(String member, Span wanted) {
            this.member = member;
            wanted.write(request.text(""));
        }

        @Override
        public byte[] next() throws IOException, InterruptedException {
            ByteReader response = new ByteReader(waitFor(peers.ask(member, CHANNEL, request.take(), TIMEOUT)));
            request.text(response.text());
            return Parts.unpack(new ByteArrayInputStream(response.sized()));
        }
    }

    /** Imports one export. Throws {@link IOException} if the source or the store fails. */
    private void copy(HistoryStore store, Source source) throws IOException, InterruptedException {
        HistoryImport transfer = new HistoryImport(store);
        try {
            while (!transfer.isFinished()) {
                byte[] records = source.next();
                CompletableFuture<Boolean> stored = new CompletableFuture<>();
                writer.submit(
                        open -> {
                            if (open == store) {
                                add(transfer, records, stored);
                                writer.trim(open, 0);
                            }
                        },
                        () -> stored.complete(false));
                if (!waitFor(stored) || writer.store() != store) {
                    throw new IOException("the history store is not open");
                }
            }
        } finally {
            // After an interrupt, the writer may still be using the import.
            writer.submit(open -> {}, () -> close(transfer));
        }
    }

    /** Keeps invalid input apart from a failure of the store. */
    private static void add(HistoryImport transfer, byte[] records, CompletableFuture<Boolean> stored)
            throws RocksDBException, IOException {
        try {
            transfer.add(records);
            stored.complete(true);
        } catch (IllegalArgumentException e) {
            stored.completeExceptionally(e);
        }
    }

    private static void close(HistoryImport transfer) {
        try {
            transfer.close();
        } catch (IOException e) {
            LOG.warn("cannot delete a partly copied history sample; the next start deletes it", e);
        }
    }

    private static <T> T waitFor(CompletableFuture<T> result) throws IOException, InterruptedException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(cause.getMessage(), cause);
        }
    }

    /** Stops the thread, and waits until it has handed its last task to the writer. */
    @Override
    public void close() {
        thread.shutdownNow();
        try {
            if (!thread.awaitTermination(1, TimeUnit.SECONDS)) {
                LOG.warn("the thread that copies history has not stopped");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
