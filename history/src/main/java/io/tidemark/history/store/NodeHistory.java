package io.tidemark.history.store;

import io.tidemark.core.codec.ByteReader;
import io.tidemark.core.codec.ByteWriter;
import io.tidemark.history.AsOf;
import io.tidemark.history.ExportPart;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.HistorySample;
import io.tidemark.history.HistorySettings;
import io.tidemark.history.HistoryStatus;
import io.tidemark.history.KnownOffset;
import io.tidemark.history.OffsetHistory;
import io.tidemark.history.RecordedEvent;
import io.tidemark.raft.AppliedEntries;
import io.tidemark.raft.EntrySubscriber;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.PeerMessages;
import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.identity.BootstrapFile;
import io.tidemark.raft.identity.BootstrapRecord;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.TableSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's history: records the applied entries, serves reads, and fills gaps from the other nodes. Creating and starting
 * it does no I/O on the caller's thread.
 */
public final class NodeHistory implements OffsetHistory, EntrySubscriber {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final HistorySettings settings;
    private final OffsetTable table;
    private final PeerMessages peers;
    private final HistoryWriter writer;
    private final GapFiller filler;
    private final HistoryReads reads;

    /** Null if the entries' times come from no real clock. */
    private volatile @Nullable MisdatedTimes misdated;

    /**
     * Where a node keeps its history.
     *
     * @param root the node's data directory
     * @param bootstrap the restore or recovery that created the cluster, if this is the first start after it
     * @param spareBytes the free space on the history's disk that the log and the snapshots do not need
     */
    public record Site(Path root, String clusterId, Optional<BootstrapRecord> bootstrap, LongSupplier spareBytes) {}

    /**
     * Creates the history.
     *
     * @param linearizableRead reads the table's summary linearizably
     */
    public NodeHistory(
            HistorySettings settings,
            Site site,
            OffsetTable table,
            Consumer<ReadListener<TableSummary>> linearizableRead,
            PeerMessages peers,
            Troubles troubles) {
        this.settings = settings;
        this.table = table;
        this.peers = peers;
        DataDirectory directory = DataDirectory.at(site.root());
        HistoryLineage lineage = site.bootstrap()
                .map(bootstrap -> new HistoryLineage(
                        site.clusterId(), bootstrap.replaced().split(",", -1)[0], bootstrap.index()))
                .orElseGet(() -> new HistoryLineage(site.clusterId(), "", 0));
        boolean recovered = site.bootstrap()
                .filter(bootstrap -> bootstrap.command().equals("recover"))
                .isPresent();
        this.writer = new HistoryWriter(
                directory.history(), settings, lineage, recovered, table, site.spareBytes(), troubles);
        this.filler = new GapFiller(writer, peers, directory.historyImportFile(), troubles);
        this.reads = new HistoryReads(writer, linearizableRead);
    }

    /** Creates a store's history. Call it before the node reports its bootstrap, which deletes the record. */
    public static NodeHistory of(HistorySettings settings, Source source) {
        DataDirectory directory =
                new DataDirectory(source.settings().rootDir(), source.settings().logPath());
        Site site = new Site(
                directory.root(),
                source.clusterId(),
                new BootstrapFile(directory).peek(),
                new SpareSpace(directory, source.settings(), source.table()));
        NodeHistory history = new NodeHistory(
                settings, site, source.table(), source.linearizableRead(), source.peers(), source.troubles());
        history.exclude(
                new MisdatedTimes(directory.misdatedFile(), source.table(), source.clockMillis(), source.troubles()));
        return history;
    }

    @Override
    public AppliedEntries recorder() {
        return settings.isOff() ? AppliedEntries.NONE : writer.recorder();
    }

    @Override
    public void start() {
        start(CHECK_INTERVAL);
    }

    /** Makes reads reject these times. */
    void exclude(MisdatedTimes times) {
        misdated = times;
    }

    @Override
    public void check() {
        Objects.requireNonNull(misdated, "a store's history has a clock").check();
    }

    private void requireDated(long timeMillis, HistoryReads.Access access) throws HistoryReads.Failure {
        MisdatedTimes times = misdated;
        if (times != null) {
            times.requireDated(timeMillis, access);
        }
    }

    void start(Duration checkInterval) {
        peers.serve(GapFiller.CHANNEL, this::servePeer);
        writer.start(checkInterval);
        if (!settings.isOff()) {
            filler.start(checkInterval);
        }
    }

    @Override
    public void events(HistoryRange range, String cursor, int max, ReadListener<HistoryPage<RecordedEvent>> listener) {
        submit(listener, access -> {
            PageCursor from = parse(cursor, PageCursor::parse);
            requireDated(range.untilMillis(), access);
            if (!range.filter().deletions()) {
                return access.read((store, view) -> new EventReads(view, from, limit(max), isFilling(view)).of(range));
            }
            FrozenOffsets frozen = table.freeze();
            try {
                return access.readAt(
                        Mark.of(frozen.summary()),
                        (store, view) -> new EventReads(view, from, limit(max), isFilling(view))
                                .ofDeletions(range, new Deletions(view, frozen)));
            } finally {
                frozen.release();
            }
        });
    }

    @Override
    public void samples(
            HistoryRange range,
            long stepMillis,
            String cursor,
            int max,
            ReadListener<HistoryPage<HistorySample>> listener) {
        submit(listener, access -> {
            PageCursor from = parse(cursor, PageCursor::parse);
            return access.read(
                    (store, view) -> SampleRead.page(view, range, stepMillis, from, limit(max), isFilling(view)));
        });
    }

    @Override
    public void asOf(
            String group,
            String topic,
            AsOf point,
            String cursor,
            int max,
            ReadListener<HistoryPage<KnownOffset>> listener) {
        submit(listener, access -> {
            PageCursor from = parse(cursor, PageCursor::parse);
            if (!point.isRevision()) {
                requireDated(point.value(), access);
            }
            FrozenOffsets frozen = table.freeze();
            Mark now = Mark.of(frozen.summary());
            if (point.isRevision() && point.value() > now.index()) {
                throw new HistoryReads.Failure(
                        FailureKind.REFUSED,
                        "revision " + point.value() + " does not exist yet; the current revision is " + now.index());
            }
            return access.readAt(
                    now, (store, view) -> new AsOfRead(view, group, topic, point, from, limit(max)).page(frozen));
        });
    }

    @Override
    public void operation(long revision, String cursor, int max, ReadListener<HistoryPage<RecordedEvent>> listener) {
        submit(listener, access -> {
            PageCursor from = parse(cursor, PageCursor::parse);
            return access.read(
                    (store, view) -> new EventReads(view, from, limit(max), isFilling(view)).ofOperation(revision));
        });
    }

    @Override
    public void export(String cursor, ReadListener<ExportPart> listener) {
        export(cursor, view -> new Span(Mark.ORIGIN, view.now), listener);
    }

    private void export(String cursor, Function<HistoryView, Span> range, ReadListener<ExportPart> listener) {
        submit(listener, access -> {
            if (cursor.isEmpty()) {
                access.awaitLastEntry();
                return access.read((store, view) -> HistoryExport.first(store, view, range.apply(view)));
            }
            HistoryExport.Cursor from = parse(cursor, HistoryExport.Cursor::parse);
            Optional<ExportPart> part = access.read((store, view) -> store.generation() == from.generation()
                    ? Optional.of(HistoryExport.next(view, from))
                    : Optional.<ExportPart>empty());
            return part.orElseThrow(
                    () -> new HistoryReads.Failure(
                            FailureKind.REFUSED,
                            "the history export began on another node, or before this node reopened its history; start it again"));
        });
    }

    /** Serves a request of another node's {@link GapFiller}. */
    private CompletableFuture<byte[]> servePeer(byte[] request) {
        ByteReader in = new ByteReader(request);
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        export(
                in.text(),
                view -> HistoryExport.newestPiece(view, Span.read(in).intersect(new Span(Mark.ORIGIN, view.now))),
                new ReadListener<>() {
                    @Override
                    public void completed(long revision, ExportPart part) {
                        response.complete(new ByteWriter()
                                .text(part.next())
                                .sized(part.bytes())
                                .take());
                    }

                    @Override
                    public void failed(StoreFailure failure) {
                        response.completeExceptionally(new IOException(failure.remark()));
                    }
                });
        return response;
    }

    @Override
    public HistoryStatus status() {
        if (settings.isOff()) {
            return new HistoryStatus(HistoryStatus.State.OFF, 0, 0, 0);
        }
        HistoryStore store = writer.store();
        if (store == null) {
            return new HistoryStatus(HistoryStatus.State.UNAVAILABLE, writer.bytes(), 0, 0);
        }
        RecordedSpans coverage = store.coverage();
        boolean filling = filler.isFilling(coverage) || store.recordingSince() == null;
        return new HistoryStatus(
                filling ? HistoryStatus.State.FILLING : HistoryStatus.State.RECORDING,
                writer.bytes(),
                coverage.knownSinceMillis(),
                Math.max(0, coverage.spans().size() - 1));
    }

    private boolean isFilling(HistoryView view) {
        return filler.isFilling(view.coverage);
    }

    private <T> void submit(ReadListener<T> listener, HistoryReads.Job<T> job) {
        if (settings.isOff()) {
            listener.failed(new StoreFailure(
                    FailureKind.REFUSED,
                    "history is turned off on this node; set historyRetentionHours above 0 and restart the node"));
        } else {
            reads.submit(job, listener);
        }
    }

    private static <T extends @Nullable Object> T parse(String cursor, Function<String, T> parser)
            throws HistoryReads.Failure {
        try {
            return parser.apply(cursor);
        } catch (IllegalArgumentException e) {
            throw new HistoryReads.Failure(
                    FailureKind.REFUSED, "the cursor is invalid; send the previous page's 'next' unchanged");
        }
    }

    private static int limit(int max) {
        return Math.max(1, Math.min(max, PAGE_POSITIONS_MAX));
    }

    @Override
    public void close() {
        filler.close();
        reads.close();
        writer.recorder().fileSaved(table.summary(), () -> {});
        writer.close();
    }
}
