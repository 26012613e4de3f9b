package io.tidemark.server.lag;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.core.protocol.lag.BrokerCatalog;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.PeerMessages;
import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.thread.Threads;
import io.tidemark.server.remoting.RateLimitedLog;
import io.tidemark.table.Claim;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives reports from brokers and relays them to the other members. Reports are decoded on a thread of their own,
 * because a large one would delay an event loop. Thread-safe; never blocks.
 */
final class ReportInbox implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReportInbox.class);

    /** A message on this channel has the token, the sequence, the length of the broker's name, the name and the body. */
    private static final String CHANNEL = "queue-reports";

    private static final int RELAY_HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES;
    private static final Duration RELAY_TIMEOUT = Duration.ofSeconds(5);

    /** Limit on the size of the reports that wait for their claim check or for decoding. */
    private static final int WAITING_BYTES_MAX = 4 * QueueReportBody.BYTES_MAX;

    /** What a waiting report counts for in addition to its body. */
    private static final int OVERHEAD_BYTES = 1_024;

    private final OffsetStore store;
    private final Reports reports;
    private final Inquiries inquiries;
    private final LongSupplier nanoClock;
    private final ExecutorService thread = Threads.pool("tidemark-reports", 1);
    private final Semaphore waitingBytes = new Semaphore(WAITING_BYTES_MAX);
    private final RateLimitedLog warnings = new RateLimitedLog(LOG);

    /** Null until {@link #start}. */
    private volatile @Nullable PeerMessages peers;

    /** A report that has not been decoded yet, and the future of its outcome. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Received(
            String broker, long token, long sequence, byte[] body, CompletableFuture<Optional<StoreFailure>> outcome) {
        void fail(FailureKind kind, String remark) {
            outcome.complete(Optional.of(new StoreFailure(kind, remark)));
        }
    }

    ReportInbox(OffsetStore store, Reports reports, Inquiries inquiries, LongSupplier nanoClock) {
        this.store = store;
        this.reports = reports;
        this.inquiries = inquiries;
        this.nanoClock = nanoClock;
    }

    /** Starts to exchange reports with the other members. */
    void start(PeerMessages members) {
        members.serve(CHANNEL, this::fromMember);
        peers = members;
    }

    /** See {@link NodeLag#report}. */
    CompletableFuture<Optional<StoreFailure>> fromBroker(String broker, long token, long sequence, byte[] body) {
        Received report = new Received(broker, token, sequence, body, new CompletableFuture<>());
        if (admit(report)) {
            store.readClaim(broker, new ReadListener<>() {
                @Override
                public void completed(long revision, Optional<Claim> claim) {
                    if (claim.isPresent()
                            && !claim.get().isForgotten()
                            && claim.get().token() == token) {
                        keep(report, () -> relay(report));
                    } else {
                        report.fail(
                                FailureKind.FENCED,
                                "token=" + token + " is not the token of the broker's claim; claim the broker first");
                    }
                }

                @Override
                public void failed(StoreFailure failure) {
                    report.outcome().complete(Optional.of(failure));
                }
            });
        }
        return report.outcome();
    }

    private CompletableFuture<byte[]> fromMember(byte[] message) {
        ByteBuffer in = ByteBuffer.wrap(message);
        long token = in.getLong();
        long sequence = in.getLong();
        int nameBytes = in.getInt();
        Received report = new Received(
                new String(message, RELAY_HEADER_BYTES, nameBytes, US_ASCII),
                token,
                sequence,
                Arrays.copyOfRange(message, RELAY_HEADER_BYTES + nameBytes, message.length),
                new CompletableFuture<>());
        if (admit(report)) {
            keep(report, () -> {});
        }
        return report.outcome().thenApply(outcome -> new byte[0]);
    }

    private boolean admit(Received report) {
        int bytes = OVERHEAD_BYTES + report.body().length;
        if (!waitingBytes.tryAcquire(bytes)) {
            drop(report, FailureKind.BUSY, "too many queue reports are waiting; the broker's next report replaces it");
            return false;
        }
        var unused = report.outcome().whenComplete((outcome, error) -> waitingBytes.release(bytes));
        return true;
    }

    /** @param ifValid runs once the report has been decoded, whether or not this node has memory for it */
    private void keep(Received report, Runnable ifValid) {
        long receivedNanos = nanoClock.getAsLong();
        try {
            thread.execute(() -> decode(report, receivedNanos, ifValid));
        } catch (RejectedExecutionException e) {
            LOG.debug("dropping a queue report because the node is stopping", e);
            report.fail(FailureKind.UNAVAILABLE, "the node is stopping");
        }
    }

    private void decode(Received report, long receivedNanos, Runnable ifValid) {
        try {
            Report decoded = Report.of(report.token(), report.sequence(), receivedNanos, report.body());
            ifValid.run();
            if (reports.add(report.broker(), decoded)) {
                inquiries.add(
                        report.broker(),
                        decoded.catalog().map(BrokerCatalog::asked).orElse(Map.of()));
                report.outcome().complete(Optional.empty());
            } else {
                drop(report, FailureKind.NO_SPACE, "the queue reports would exceed an eighth of the heap; raise -Xmx");
            }
        } catch (RuntimeException e) {
            report.outcome().completeExceptionally(e);
        }
    }

    private void drop(Received report, FailureKind kind, String remark) {
        warnings.warn("dropped a queue report of broker='" + report.broker() + "': " + remark);
        report.fail(kind, remark);
    }

    /** Sends a report to the other members. One that misses it gets the next. */
    private void relay(Received report) {
        PeerMessages members = peers;
        if (members == null) {
            return;
        }
        byte[] name = report.broker().getBytes(US_ASCII);
        ByteBuffer message = ByteBuffer.allocate(RELAY_HEADER_BYTES + name.length + report.body().length)
                .putLong(report.token())
                .putLong(report.sequence())
                .putInt(name.length)
                .put(name)
                .put(report.body());
        for (CompletableFuture<byte[]> response : members.askOthers(CHANNEL, message.array(), RELAY_TIMEOUT)) {
            var unused = response.exceptionally(cause -> {
                LOG.debug("cannot relay a queue report", cause);
                return new byte[0];
            });
        }
    }

    /** Logs the dropped reports since the last call. May block on the disk. */
    void writeLog() {
        warnings.write();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
