package io.tidemark.raft.apply;

import io.tidemark.core.offset.RowKey;
import io.tidemark.raft.AppliedEntries;
import io.tidemark.raft.EntryChanges;
import io.tidemark.raft.read.BrokerFeeds;
import io.tidemark.raft.read.GroupFeeds;
import io.tidemark.raft.read.Watches;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.ChangeObserver;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.TableSummary;
import io.tidemark.table.command.Authored;
import io.tidemark.table.command.ClaimBroker;
import io.tidemark.table.command.ClaimGroup;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.WriteBrokerOffsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Passes what each entry changes on to the watches and the history. Accessed only by the state machine thread. For an
 * ordinary commit of a group that no client watches, it does no work per position.
 */
public final class EntryEffects {

    private final OffsetTable table;
    private final Watches brokerWatches;
    private final Watches groupWatches;
    private final GroupFeeds feeds;
    private final Watches feedWatches;
    private final BrokerFeeds brokerFeeds;
    private final AppliedEntries history;

    /** By broker, the time of the last entry in which an operator has changed its positions. */
    private final Map<String, Long> operatedMillis = new ConcurrentHashMap<>();

    public EntryEffects(
            OffsetTable table,
            Watches brokerWatches,
            Watches groupWatches,
            GroupFeeds feeds,
            Watches feedWatches,
            BrokerFeeds brokerFeeds,
            AppliedEntries history) {
        this.table = table;
        this.brokerWatches = brokerWatches;
        this.groupWatches = groupWatches;
        this.feeds = feeds;
        this.feedWatches = feedWatches;
        this.brokerFeeds = brokerFeeds;
        this.history = history;
    }

    /** Returns effects that reach no watch and no history. */
    public static EntryEffects none(OffsetTable table) {
        Watches unused = new Watches(table, 0);
        return new EntryEffects(
                table,
                unused,
                unused,
                new GroupFeeds(System::nanoTime),
                unused,
                new BrokerFeeds(System::nanoTime, 0),
                AppliedEntries.NONE);
    }

    /**
     * Applies an entry to the table.
     *
     * @param rejected whether the command's own check rejects it, so that it is no event
     * @return the number of positions changed
     */
    int apply(long index, long term, Command command, boolean rejected) {
        TableSummary before = table.summary();
        long timeMillis = Math.max(before.timeMillis(), command.timeMillis());
        history.beforeEntry(index, timeMillis);
        Entry entry = new Entry(before.index(), index, timeMillis, command instanceof Authored);
        int changed = table.apply(index, term, timeMillis, command::applyTo, entry);
        table.forEachChangedBroker(brokerWatches::wake);
        entry.watchedGroups.forEach(groupWatches::wake);
        brokerFeeds.forEachChangedBroker(feedWatches::wake);
        if (!rejected) {
            report(command, entry);
        }
        return changed;
    }

    private void report(Command command, Entry entry) {
        EntryChanges changes = entry.changes;
        boolean isEvent = entry.authored || command instanceof ClaimBroker || command instanceof ClaimGroup;
        if (command.unwrapped() instanceof WriteBrokerOffsets write && write.previous() != null) {
            BrokerRows previous = write.previous();
            changes = table.read(view -> PreviousOffsets.substitute(entry.changes, write.rows(), previous, view));
            // A change made in Tidemark may have overruled the whole write.
            isEvent = false;
        }
        if (entry.authored) {
            IntStream.range(0, changes.size())
                    .mapToObj(changes::row)
                    .map(RowKey::broker)
                    .distinct()
                    .filter(broker -> table.read(view -> view.claim(broker) != null))
                    .forEach(broker -> operatedMillis.put(broker, command.timeMillis()));
        }
        if (isEvent || changes.size() > 0) {
            history.applied(entry.index, entry.timeMillis, command, changes);
        }
    }

    /** Returns when an operator last changed the positions of a broker that has a claim, or 0. Thread-safe. */
    public long operatedMillis(String broker) {
        return operatedMillis.getOrDefault(broker, 0L);
    }

    CompletableFuture<?> snapshotSaving() {
        return history.snapshotSaving(table.summary().index());
    }

    void snapshotLoaded() {
        brokerWatches.wakeAll();
        groupWatches.wakeAll();
        feedWatches.wakeAll();
        history.snapshotLoaded();
    }

    /** Collects the changes of one entry, under the table's write lock. */
    private final class Entry implements ChangeObserver {

        final EntryChanges changes = new EntryChanges();
        final Set<String> watchedGroups = new HashSet<>();
        final boolean authored;

        private final long previousIndex;
        private final long index;
        private final long timeMillis;
        private boolean watched;

        Entry(long previousIndex, long index, long timeMillis, boolean authored) {
            this.previousIndex = previousIndex;
            this.index = index;
            this.timeMillis = timeMillis;
            this.authored = authored;
        }

        @Override
        public boolean wantsAll() {
            brokerFeeds.beginEntry(previousIndex, index);
            watched = feeds.beginEntry(previousIndex, index);
            return authored || watched;
        }

        @Override
        public void rowChanged(String row) {
            brokerFeeds.rowChanged(row);
        }

        @Override
        public void claimChanged(String broker) {
            brokerFeeds.claimChanged(broker);
        }

        @Override
        public void changed(String row, int queueId, long before, long after) {
            // A removal counts as a backward move, because NONE is below every offset.
            if (authored || after < before) {
                changes.add(row, queueId, before, after);
            }
            String group = watched && after != before ? feeds.record(row, queueId, before, after, timeMillis) : null;
            if (group != null) {
                watchedGroups.add(group);
            }
        }
    }
}
