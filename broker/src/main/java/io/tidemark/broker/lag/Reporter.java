package io.tidemark.broker.lag;

import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.wire.QueueReport;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Sends a queue report every 5 s while the broker holds its claim, and earlier if its catalog has changed or a node has asked.
 * It has a thread and a connection of its own, so neither a slow disk nor a large report delays requests or the replication of offsets.
 */
public final class Reporter {
    static final long INTERVAL_MILLIS = 5_000;

    /** How often a broker without a claim checks for one. */
    private static final long POLL_MILLIS = 200;

    /** How often the pause between two reports checks the catalog. */
    private static final long CATALOG_MILLIS = 500;

    private final LagTracker tracker;
    private final Questions questions;
    private final Tidemark tidemark;
    private final LongSupplier claimToken;
    private final PluginLog logger;
    private long token;
    private long sequence;

    /** The kind of the last warning, so that each is logged once; "" while reports are complete and succeed. */
    private String warned = "";

    /** @param claimToken supplies the token of the broker's claim, or 0 if it holds none */
    public Reporter(
            LagTracker tracker, Questions questions, Tidemark tidemark, LongSupplier claimToken, PluginLog logger) {
        this.tracker = tracker;
        this.questions = questions;
        this.tidemark = tidemark;
        this.claimToken = claimToken;
        this.logger = logger;
    }

    /** Starts the thread. It must never be interrupted, because that would close the broker's files that it reads. */
    public void start(BooleanSupplier stopped) {
        Thread thread = new Thread(() -> run(stopped), "tidemark-report");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler(
                (dead, cause) -> logger.error("tidemark-report died; lag is unknown until the broker restarts", cause));
        thread.start();
    }

    private void run(BooleanSupplier stopped) {
        try {
            while (!stopped.getAsBoolean()) {
                pause(step());
            }
        } finally {
            tidemark.close();
        }
    }

    /** Pauses between two steps. A node's question ends the pause, and so does a change of the catalog after a successful report. */
    void pause(long millis) {
        for (long left = millis; left > 0; left -= CATALOG_MILLIS) {
            if (questions.await(TimeUnit.MILLISECONDS.toNanos(Math.min(left, CATALOG_MILLIS)))
                    || (token != 0 && warned.isEmpty() && tracker.hasNewCatalog())) {
                return;
            }
        }
    }

    /** Sends one report if the broker holds a claim. Returns how long to pause afterwards, in milliseconds. */
    long step() {
        List<String> asked = questions.take();
        long current = claimToken.getAsLong();
        if (current != token) {
            // Another broker may have been the master meanwhile.
            tracker.clear();
            token = current;
        }
        if (token == 0) {
            return POLL_MILLIS;
        }
        try {
            send(tracker.pass(asked));
        } catch (IOException e) {

            warn("failed", "cannot report the queues, so Tidemark shows no lag; retrying: " + e.getMessage());
        } catch (RuntimeException e) {
            if (!warned.equals("internal")) {
                warned = "internal";
                logger.error("cannot read the queues, so Tidemark shows no lag; retrying", e);
            }
        }
        return INTERVAL_MILLIS;
    }

    private void send(QueueReport report) throws IOException {
        tidemark.report(token, ++sequence, report);
        if (report.isTruncated()) {
            warn(
                    "truncated",
                    "the queue report has reached its size limit, so Tidemark's lag and status are incomplete; delete"
                            + " the offsets of unused groups");
        } else if (!warned.isEmpty()) {
            warned = "";
            logger.info("reporting the queues again");
        }
    }

    private void warn(String kind, String message) {
        if (!warned.equals(kind)) {
            warned = kind;
            logger.warn(message);
        }
    }
}
