package io.tidemark.server.limit;

import io.tidemark.core.access.Account;
import io.tidemark.core.access.AccountLimit;
import io.tidemark.core.access.Permission;
import io.tidemark.core.offset.FrozenOffsets;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.offset.TableSummary;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableListener;
import io.tidemark.raft.thread.Threads;
import io.tidemark.server.access.AccessControl;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How many positions there are that an account may commit to, for those accounts that have a limit of them. Who made a
 * position is not stored, so whoever may move it has it. Counted now and then on a thread of its own; any thread asks.
 */
final class AccountPositions implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AccountPositions.class);

    private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(10);

    /** A count looks at every row: all of them together shall take a twentieth of a processor at most. */
    private static final int PAUSE_PER_COUNT = 20;

    /** How long a count holds while the table changes: as many positions may come as go, but of other accounts. */
    private static final long AGE_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    private final AccessControl access;
    private final OffsetStore store;
    private final LongSupplier nanoClock;
    private final ExecutorService thread = Threads.pool("tidemark-account-positions", 1);

    /** Set by whoever looks, and cleared once {@link #last} is there. */
    private volatile boolean counting;

    private volatile Count last;

    /**
     * What one look through the table found.
     *
     * @param accounts for which it was made
     * @param table in which state the table was
     * @param byAccount by the accounts' names; those without any are missing
     * @param endedNanos when it was made
     * @param pauseNanos for so long after it there is no other look
     */
    private record Count(
            List<Account> accounts,
            TableSummary table,
            Map<String, Long> byAccount,
            long endedNanos,
            long pauseNanos) {}

    AccountPositions(AccessControl access, OffsetStore store, LongSupplier nanoClock) {
        this.access = access;
        this.store = store;
        this.nanoClock = nanoClock;
        this.last = new Count(List.of(), TableSummary.EMPTY, Map.of(), nanoClock.getAsLong(), 0);
    }

    /** How many there were when an account's were last counted; 0 before. */
    long of(String account) {
        return last.byAccount().getOrDefault(account, 0L);
    }

    /** Has them counted if there may be others than before, and not too often. By one thread; returns at once. */
    void look() {
        List<Account> limited = access.limited(AccountLimit.POSITIONS);
        if (limited.isEmpty() || counting || !isDue(limited)) {
            return;
        }
        counting = true;
        try {
            store.readAll(ReadConsistency.STALE, new Reading(limited));
        } catch (RuntimeException e) {
            LOG.error("cannot read the table to count positions per account; will retry", e);
            counting = false;
        }
    }

    private boolean isDue(List<Account> limited) {
        Count count = last;
        long ageNanos = nanoClock.getAsLong() - count.endedNanos();
        if (ageNanos < count.pauseNanos()) {
            return false;
        }
        TableSummary table = store.status().table();
        // Accounts are equal when they are the same: a file that was read anew has others.
        return table.positions() != count.table().positions()
                || !limited.equals(count.accounts())
                || (ageNanos >= AGE_NANOS_MAX && table.index() != count.table().index());
    }

    private void count(List<Account> limited, FrozenOffsets table) {
        long begunNanos = nanoClock.getAsLong();
        Map<String, Long> byAccount = new HashMap<>();
        table.<RuntimeException>forEachRow((row, offsets) -> {
            String topic = RowKey.topic(row);
            String group = RowKey.group(row);
            for (Account account : limited) {
                if (account.may(Permission.COMMIT, topic, group)) {
                    byAccount.merge(account.name(), (long) offsets.size(), Long::sum);
                }
            }
        });
        long endedNanos = nanoClock.getAsLong();
        long pauseNanos = Math.max(PAUSE_NANOS_MIN, PAUSE_PER_COUNT * (endedNanos - begunNanos));
        last = new Count(limited, table.summary(), byAccount, endedNanos, pauseNanos);
    }

    /** Counts no more. */
    @Override
    public void close() {
        thread.shutdownNow();
    }

    /** Hears of the table that was read for one count. */
    private final class Reading implements TableListener {

        private final List<Account> limited;

        Reading(List<Account> limited) {
            this.limited = limited;
        }

        @Override
        public void answered(FrozenOffsets table) {
            try {
                thread.execute(() -> {
                    try {
                        count(limited, table);
                    } finally {
                        counting = false;
                    }
                });
            } catch (RejectedExecutionException e) {
                LOG.debug("not counting positions per account because the node is stopping", e);
            }
        }

        @Override
        public void failed(StoreFailure failure) {
            LOG.debug("cannot count positions per account yet: {}", failure.remark());
            counting = false;
        }
    }
}
