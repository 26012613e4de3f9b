package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import io.tidemark.table.Author;
import io.tidemark.table.command.Authored;
import io.tidemark.table.command.BrokerCommand;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommandFormatException;
import io.tidemark.table.command.CommitOffsets;
import io.tidemark.table.command.ConditionalCommit;
import io.tidemark.table.command.ReleaseOffsets;
import io.tidemark.table.command.ResetOffsets;
import io.tidemark.table.command.RestoreOffsets;
import io.tidemark.table.stopped.LoggedEntry;
import io.tidemark.table.stopped.StoppedLog.Visitor;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** One scan over a range of a log. It reports each problem and continues after it. */
final class LogReading {

    private final long to;
    private final Visitor visitor;

    /** The recorded end, which the log must reach. */
    private LogEnd.Place recorded = LogEnd.Place.NONE;

    /** The index that is expected next. */
    private long next;

    private long termBefore;

    /** Whether the visitor has asked to stop. */
    private boolean stopped;

    LogReading(long from, long to, Visitor visitor) {
        this.next = from;
        this.to = to;
        this.visitor = visitor;
    }

    long next() {
        return next;
    }

    /** Sets the recorded end, which the log must reach. */
    void mustReach(LogEnd.Place place) {
        recorded = place;
    }

    /** Skips to this index, because a snapshot covers the earlier entries. */
    void beginAt(long firstIndex) {
        next = Math.max(next, firstIndex);
    }

    void report(LoggedEntry entry) throws IOException {
        stopped |= !visitor.entry(entry);
    }

    /** Reports one stored entry and any gap before it. Returns whether to continue. */
    boolean take(byte[] key, byte[] value) throws IOException {
        if (key.length != Long.BYTES) {
            report(LoggedEntry.problem(null, "a key of " + key.length + " bytes precedes index=" + next));
            return !stopped;
        }
        long index = RocksLog.indexOf(key);
        if (!stopped && index > next && next <= to) {
            report(LoggedEntry.problem(next, "missing" + upTo(index)));
        }
        if (index > to || stopped) {
            next = Math.max(next, to + 1);
            return false;
        }
        report(describe(index, value));
        next = index + 1;
        return !stopped;
    }

    /** Reports the unreadable entries before {@code behind} as one problem. Returns whether to continue. */
    boolean passOver(long behind, String problem) throws IOException {
        if (!stopped && next <= to) {
            report(LoggedEntry.problem(next, problem + upTo(behind)));
        }
        next = behind;
        return !stopped && next <= to;
    }

    /** Describes the end of a gap that starts at the next index; "" if the gap is a single entry. */
    private String upTo(long behind) {
        long last = Math.min(behind - 1, to);
        return last > next ? " up to index=" + last : "";
    }

    /** Finishes the scan, and reports a problem if the log ended before its recorded end. */
    void end() throws IOException {
        if (!stopped && next <= recorded.index() && next <= to) {
            report(LoggedEntry.problem(
                    next,
                    "the log ends before this entry, but entries up to index=" + recorded.index()
                            + " were acknowledged"));
        }
    }

    private LoggedEntry describe(long index, byte[] value) {
        StoredEntry stored = StoredEntry.decode(index, value, termBefore);
        LogEntry entry = stored.entry();
        if (entry == null) {
            return LoggedEntry.problem(index, stored.problem());
        }
        long term = entry.getId().getTerm();
        String problem = stored.problem().isEmpty() ? recorded.contradiction(index, term) : stored.problem();
        termBefore = Math.max(termBefore, term);
        if (entry.getType() != EntryType.ENTRY_TYPE_DATA) {
            String type = entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION ? "configuration" : "no-op";
            return new LoggedEntry(index, term, type, null, null, 0, problem, null);
        }
        byte[] data = data(entry);
        try {
            Command decoded = CommandCodec.decode(data);
            Command command = decoded.unwrapped();
            Author author = decoded instanceof Authored authored ? authored.author() : null;
            String type = command.getClass().getSimpleName();
            return new LoggedEntry(
                    index, term, type, command.timeMillis(), positions(command), data.length, problem, author);
        } catch (CommandFormatException e) {
            return new LoggedEntry(
                    index,
                    term,
                    null,
                    null,
                    null,
                    data.length,
                    problem.isEmpty() ? String.valueOf(e.getMessage()) : problem,
                    null);
        }
    }

    /** Returns the number of positions that a command lists; null if it selects them by group or topic. */
    private static @Nullable Integer positions(Command command) {
        if (command instanceof CommitOffsets commit) {
            return commit.positions();
        } else if (command instanceof ResetOffsets reset) {
            return reset.positions().positions();
        } else if (command instanceof RestoreOffsets restore) {
            return restore.positions();
        } else if (command instanceof ConditionalCommit commit) {
            return commit.positions().size();
        } else if (command instanceof BrokerCommand broker) {
            return broker.rows().positions();
        }
        return command instanceof ReleaseOffsets release
                ? (Integer) release.keys().size()
                : null;
    }

    /** Returns a copy of an entry's data. */
    static byte[] data(LogEntry entry) {
        ByteBuffer data = entry.getData().duplicate();
        byte[] bytes = new byte[data.remaining()];
        data.get(bytes);
        return bytes;
    }
}
