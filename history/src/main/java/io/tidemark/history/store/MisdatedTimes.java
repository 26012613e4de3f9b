package io.tidemark.history.store;

import io.tidemark.raft.FailureKind;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.storage.DurableFiles;
import io.tidemark.table.OffsetTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periods in which the table's time was ahead of real time. That time never goes back, so after an entry of a leader whose clock was
 * ahead, all entries get its time until real time has caught up. A read by time would miss them. Thread-safe.
 */
final class MisdatedTimes {
    private static final Logger LOG = LoggerFactory.getLogger(MisdatedTimes.class);
    private static final String TROUBLE = "clock";

    /** The interval of the samples, which limits the precision of a read anyway. */
    private static final long STEP_MILLIS = 60_000;

    private final Path file;
    private final OffsetTable table;
    private final LongSupplier clockMillis;
    private final Troubles troubles;

    /** The end of each period by its start, in milliseconds since the epoch. The file has both on one line. */
    private final NavigableMap<Long, Long> periods = new ConcurrentSkipListMap<>();

    /** Whether {@link #periods} includes those of the file. Until then, the file is not replaced. Guarded by this. */
    private boolean loaded;

    /** Whether the file lacks a change of {@link #periods}. Guarded by this. */
    private boolean unsaved;

    /** Why the last access to the file failed; empty if it succeeded. Guarded by this. */
    private String failure = "";

    MisdatedTimes(Path file, OffsetTable table, LongSupplier clockMillis, Troubles troubles) {
        this.file = file;
        this.table = table;
        this.clockMillis = clockMillis;
        this.troubles = troubles;
    }

    /** Compares the table's time with the clock. Call it regularly, on a thread that may wait for the disk. */
    synchronized void check() {
        syncFile();
        long tableMillis = table.summary().timeMillis();
        long now = clockMillis.getAsLong();
        if (tableMillis - now <= STEP_MILLIS) {
            troubles.withdraw(TROUBLE);
            return;
        }
        troubles.report(
                TROUBLE,
                "a leader's clock was ahead, or this node's is behind: all changes are dated "
                        + Instant.ofEpochMilli(tableMillis)
                        + ". Until then, --idle misses the groups that have moved since, and --as-of needs a revision; synchronize the hosts' clocks");
        Map.Entry<Long, Long> last = periods.floorEntry(now);
        if (last == null || last.getValue() - now < STEP_MILLIS) {
            // A period grows only as time passes, so a clock that is briefly years behind does not rule out those
            // years.
            periods.put(
                    last == null || last.getValue() < now ? now : last.getKey(),
                    Math.min(tableMillis, now + 2 * STEP_MILLIS));
            unsaved = true;
            syncFile();
        }
    }

    /** Reads the file if that has not succeeded yet, and writes it if it lacks a change. */
    private synchronized void syncFile() {
        try {
            if (!loaded) {
                Pattern.compile("([0-9]{1,18}) ([0-9]{1,18})")
                        .matcher(Files.exists(file) ? Files.readString(file) : "")
                        .results()
                        .forEach(line ->
                                periods.merge(Long.valueOf(line.group(1)), Long.valueOf(line.group(2)), Math::max));
                loaded = true;
            }
            if (unsaved) {
                String lines = periods.entrySet().stream()
                        .map(period -> period.getKey() + " " + period.getValue() + "\n")
                        .collect(Collectors.joining());
                DurableFiles.replace(file, lines.getBytes(StandardCharsets.UTF_8));
                unsaved = false;
            }
            failure = "";
        } catch (IOException e) {
            if (failure.isEmpty()) {
                LOG.warn("cannot {} {}; will retry", loaded ? "write" : "read", file, e);
            }
            failure = e.toString();
        }
    }

    private synchronized void requireLoaded() throws HistoryReads.Failure {
        if (!loaded) {
            throw new HistoryReads.Failure(
                    FailureKind.REFUSED,
                    "cannot read " + file + ", which lists the times that are wrong in the history: " + failure
                            + "; repair the file, ask another node, or use a revision from 'tidemark offsets history'");
        }
    }

    /** Rejects a time that lies in a period, or after the last sample before it, when the clock may have been wrong already. */
    void requireDated(long timeMillis, HistoryReads.Access access) throws HistoryReads.Failure {
        check();
        requireLoaded();
        for (Map.Entry<Long, Long> period : periods.entrySet()) {
            if (timeMillis < period.getValue()
                    && access.read((store, view) -> view.samples.stream()
                            .noneMatch(sample ->
                                    timeMillis < sample.timeMillis() && sample.timeMillis() <= period.getKey()))) {
                throw new HistoryReads.Failure(
                        FailureKind.REFUSED,
                        "a node's clock was wrong, so the changes around " + Instant.ofEpochMilli(timeMillis)
                                + " have wrong times in the history; use a revision from 'tidemark offsets history', or reset with --to-datetime");
            }
        }
    }
}
