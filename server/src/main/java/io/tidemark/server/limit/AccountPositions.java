package io.tidemark.server.limit;

import io.tidemark.core.access.Account;
import io.tidemark.core.access.AccountLimit;
import io.tidemark.core.access.Permission;
import io.tidemark.core.offset.RowKey;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableListener;
import io.tidemark.raft.thread.Threads;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.TableSummary;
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
 * Counts the positions that each account may commit to, for accounts with a position limit. The table does not record
 * who created a position, so a position counts for every account that may commit to it or act as its broker. A dedicated thread recounts
 * periodically; any thread may read the result.
 */
final class AccountPositions implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AccountPositions.class);

    private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(10);

    /** The pause after a count is at least this multiple of its duration, so counting uses at most 5% of one CPU. */
    private static final int PAUSE_PER_COUNT = 20;

    /**
     * Maximum age of a count while the table changes but its size does not: one account's deletions may cancel out
     * another account's new positions.
     */
    private static final long AGE_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    private final AccessControl access;
    private final OffsetStore store;
    private final BrokerNames brokers;
    private final LongSupplier nanoClock;
    private final ExecutorService thread = Threads.pool("tidemark-account-positions", 1);

    /** Set when a count starts, and cleared after {@link #last} is updated or the count fails. */
    private volatile boolean counting;

    private volatile Count last;

    /**
     * The result of one table scan.
     *
     * @param accounts the accounts that were counted
     * @param table the state of the scanned table
     * @param byAccount positions by account name; accounts without positions are absent
     * @param endedNanos when the scan ended
     * @param pauseNanos the minimum time until the next scan
     */
    private record Count(
            List<Account> accounts,
            TableSummary table,
            Map<String, Long> byAccount,
            long endedNanos,
            long pauseNanos) {}

    AccountPositions(AccessControl access, OffsetStore store, BrokerNames brokers, LongSupplier nanoClock) {
        this.access = access;
        this.store = store;
        this.brokers = brokers;
        this.nanoClock = nanoClock;
        this.last = new Count(List.of(), TableSummary.EMPTY, Map.of(), nanoClock.getAsLong(), 0);
    }

    /** Returns the account's positions at the last count, or 0 before the first count. */
    long of(String account) {
        return last.byAccount().getOrDefault(account, 0L);
    }

    /** Starts a count if the last one may be outdated and its pause is over. Called by one thread; never blocks. */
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
        // Accounts are compared by identity, so reloading the accounts file triggers a count.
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
            String broker = brokers.told(RowKey.broker(row));
            for (Account account : limited) {
                if (account.may(Permission.COMMIT, topic, group) || account.mayActAs(broker)) {
                    byAccount.merge(account.name(), (long) offsets.size(), Long::sum);
                }
            }
        });
        long endedNanos = nanoClock.getAsLong();
        long pauseNanos = Math.max(PAUSE_NANOS_MIN, PAUSE_PER_COUNT * (endedNanos - begunNanos));
        last = new Count(limited, table.summary(), byAccount, endedNanos, pauseNanos);
    }

    /** Stops counting. */
    @Override
    public void close() {
        thread.shutdownNow();
    }

    /** Receives the table for one count. */
    private final class Reading implements TableListener {

        private final List<Account> limited;

        Reading(List<Account> limited) {
            this.limited = limited;
        }

        @Override
        public void completed(FrozenOffsets table) {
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
