package io.tidemark.history.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.offset.FormatLevel;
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
import io.tidemark.raft.EntryChanges;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.PeerMessages;
import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.identity.BootstrapRecord;
import io.tidemark.raft.start.Troubles;
import io.tidemark.table.ChangeObserver;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.TableSummary;
import io.tidemark.table.command.Authored;
import io.tidemark.table.command.Command;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A table and its history, fed with log entries by the test's thread as the state machine would feed them. */
final class SimulatedNode implements AutoCloseable {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(5);

    final Path root;
    final Troubles troubles = new Troubles();

    HistorySettings settings = HistorySettings.DEFAULT;
    String clusterId = "cluster";
    Optional<BootstrapRecord> bootstrap = Optional.empty();

    /** The nodes that this node can reach. */
    volatile List<SimulatedNode> reachable = List.of();

    volatile LongSupplier spareBytes = () -> 1L << 40;

    private volatile OffsetTable table = OffsetTable.empty(FormatLevel.HISTORY);
    private volatile @Nullable NodeHistory history;
    private volatile Function<byte[], CompletableFuture<byte[]>> handler = SimulatedNode::down;

    /** Held while an entry is applied, so that a linearizable read sees only whole entries. */
    private final Object applying = new Object();

    SimulatedNode(Path root) {
        this.root = root;
    }

    /** A request to the history. */
    interface Request<T> {
        void send(OffsetHistory history, ReadListener<T> listener);
    }

    /** A request for one page. */
    interface PageRequest<T> {
        void send(OffsetHistory history, String cursor, ReadListener<HistoryPage<T>> listener);
    }

    /** Starts the node from a snapshot of these entries. */
    SimulatedNode start(List<Command> snapshot) {
        table = OffsetTable.empty(FormatLevel.HISTORY);
        NodeHistory started = new NodeHistory(
                settings,
                new NodeHistory.Site(root, clusterId, bootstrap, () -> spareBytes.getAsLong()),
                table,
                this::read,
                new Peers(),
                troubles);
        history = started;
        if (!snapshot.isEmpty()) {
            install(snapshot);
        }
        started.start(CHECK_INTERVAL);
        return this;
    }

    private void read(ReadListener<TableSummary> listener) {
        TableSummary summary;
        synchronized (applying) {
            summary = table.summary();
        }
        listener.completed(summary.index(), summary);
    }

    NodeHistory history() {
        return Objects.requireNonNull(history);
    }

    TableSummary summary() {
        return table.summary();
    }

    int index() {
        return (int) table.summary().index();
    }

    void install(List<Command> snapshot) {
        OffsetTable loaded = OffsetTable.empty(FormatLevel.HISTORY);
        for (int i = 0; i < snapshot.size(); i++) {
            loaded.apply(i + 1, 1, snapshot.get(i).timeMillis(), snapshot.get(i)::applyTo);
        }
        synchronized (applying) {
            table.replaceWith(loaded);
            history().recorder().snapshotLoaded();
        }
    }

    /** Applies the entries of the log that this node lacks, and lets the writer keep up. */
    void catchUp(List<Command> log) {
        while (index() < log.size()) {
            apply(log.get(index()));
            if (index() % 50 == 0) {
                Object unused = outcome((OffsetHistory history, ReadListener<HistoryPage<RecordedEvent>> listener) ->
                        history.operation(0, "", 1, listener));
            }
        }
    }

    void apply(Command command) {
        apply(command, new EntryChanges());
    }

    /** Applies an entry, and adds its changes to {@code changes}. */
    void apply(Command command, EntryChanges changes) {
        long index = index() + 1L;
        AppliedEntries recorder = history().recorder();
        synchronized (applying) {
            recorder.beforeEntry(index, command.timeMillis());
            table.apply(index, 1, command.timeMillis(), command::applyTo, new ChangeObserver() {
                @Override
                public boolean wantsAll() {
                    return command instanceof Authored;
                }

                @Override
                public void changed(String row, int queueId, long before, long after) {
                    changes.add(row, queueId, before, after);
                }
            });
            if (command instanceof Authored || changes.size() > 0) {
                recorder.applied(index, command.timeMillis(), command, changes);
            }
        }
    }

    /** Returns the result, or the {@link StoreFailure}. */
    <T> Object outcome(Request<T> request) {
        CompletableFuture<Object> outcome = new CompletableFuture<>();
        request.send(history(), new ReadListener<>() {
            @Override
            public void completed(long revision, T result) {
                outcome.complete(result);
            }

            @Override
            public void failed(StoreFailure failure) {
                outcome.complete(failure);
            }
        });
        return outcome.orTimeout(60, TimeUnit.SECONDS).join();
    }

    /** Returns the result, and retries while the store is unavailable. */
    @SuppressWarnings("unchecked") // an outcome that is not a failure is the request's result
    <T> T result(Request<T> request) {
        Object outcome = outcome(request);
        if (isUnavailable(outcome)) {
            outcome = await().atMost(60, TimeUnit.SECONDS)
                    .pollInterval(CHECK_INTERVAL)
                    .until(() -> outcome(request), again -> !isUnavailable(again));
        }
        assertThat(outcome).isNotInstanceOf(StoreFailure.class);
        return (T) outcome;
    }

    private static boolean isUnavailable(Object outcome) {
        return outcome instanceof StoreFailure failure && failure.kind() == FailureKind.UNAVAILABLE;
    }

    /** Reads all pages, and returns them as one. */
    <T> HistoryPage<T> all(PageRequest<T> request) {
        List<T> items = new ArrayList<>();
        boolean complete = true;
        String next = "";
        while (true) {
            String cursor = next;
            HistoryPage<T> page = result((history, listener) -> request.send(history, cursor, listener));
            items.addAll(page.items());
            complete &= page.complete();
            next = page.next();
            if (next.isEmpty()) {
                return new HistoryPage<>(page.revision(), page.knownSinceMillis(), complete, items, "");
            }
        }
    }

    HistoryPage<RecordedEvent> events(HistoryRange range) {
        return all((history, cursor, listener) -> history.events(range, cursor, 1_000, listener));
    }

    HistoryPage<HistorySample> samples(HistoryRange range) {
        return all((history, cursor, listener) -> history.samples(range, 0, cursor, 1_000, listener));
    }

    HistoryPage<KnownOffset> asOf(String group, AsOf point) {
        return all((history, cursor, listener) -> history.asOf(group, "", point, cursor, 1_000, listener));
    }

    HistoryPage<RecordedEvent> operation(long revision) {
        return all((history, cursor, listener) -> history.operation(revision, cursor, 1_000, listener));
    }

    byte[] export() {
        ByteArrayOutputStream parts = new ByteArrayOutputStream();
        String next = "";
        do {
            String cursor = next;
            ExportPart part = result((history, listener) -> history.export(cursor, listener));
            parts.writeBytes(part.bytes());
            next = part.next();
        } while (!next.isEmpty());
        return parts.toByteArray();
    }

    /** Waits until the node records, and has copied what it can get. */
    void awaitRecording() {
        HistoryPage<RecordedEvent> unused = operation(0);
        awaitThat(() -> history().status().state() == HistoryStatus.State.RECORDING);
    }

    static void awaitThat(BooleanSupplier condition) {
        await().atMost(60, TimeUnit.SECONDS).pollInterval(CHECK_INTERVAL).until(condition::getAsBoolean);
    }

    private static CompletableFuture<byte[]> down(byte[] request) {
        return CompletableFuture.failedFuture(new IOException("the node is down; request bytes=" + request.length));
    }

    private final class Peers implements PeerMessages {

        @Override
        public void serve(String channel, Function<byte[], CompletableFuture<byte[]>> served) {
            handler = served;
        }

        @Override
        public List<String> others() {
            return reachable.stream().map(node -> node.root.toString()).toList();
        }

        @Override
        public CompletableFuture<byte[]> ask(String member, String channel, byte[] request, Duration timeout) {
            return reachable.stream()
                    .filter(node -> node.root.toString().equals(member))
                    .findFirst()
                    .map(node -> node.handler.apply(request))
                    .orElseGet(() -> down(request));
        }
    }

    @Override
    public void close() {
        handler = SimulatedNode::down;
        history().close();
    }
}
