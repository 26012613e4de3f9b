package io.tidemark.raft.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.AppliedEntries;
import io.tidemark.raft.EntryChanges;
import io.tidemark.raft.read.BrokerFeeds;
import io.tidemark.raft.read.GroupFeeds;
import io.tidemark.raft.read.Watches;
import io.tidemark.table.Author;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.Claimant;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.RowSelection;
import io.tidemark.table.command.Authored;
import io.tidemark.table.command.ClaimBroker;
import io.tidemark.table.command.ClaimGroup;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommitOffsets;
import io.tidemark.table.command.DeleteOffsets;
import io.tidemark.table.command.WriteBrokerOffsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks the changes that the state machine reports to the history for each entry. */
class EntryEffectsTest implements AppliedEntries {

    private static final Author AUTHOR = new Author(ChangeKind.SET, "ops", "", "", 0, 0);

    private final OffsetTable table = OffsetTable.empty(FormatLevel.HISTORY);
    private final Watches watches = new Watches(table, 0);
    private final EntryEffects effects = new EntryEffects(
            table, watches, watches, new GroupFeeds(() -> 0), watches, new BrokerFeeds(() -> 0, 0), this);
    private final List<String> announced = new ArrayList<>();
    private final List<String> events = new ArrayList<>();

    @AfterEach
    void close() {
        watches.close();
    }

    @Override
    public void beforeEntry(long index, long timeMillis) {
        announced.add(index + " at " + timeMillis + " after " + table.summary().index());
    }

    @Override
    public void applied(long index, long timeMillis, Command command, EntryChanges changes) {
        events.add(index + ":"
                + IntStream.range(0, changes.size())
                        .mapToObj(i -> changes.before(i) + ">" + changes.after(i))
                        .toList());
    }

    private void apply(Command command, boolean rejected) {
        int unused = effects.apply(table.summary().index() + 1, 1, command, rejected);
    }

    private static CommitOffsets commit(long first, long second) {
        return new CommitOffsets.Builder()
                .put("t@g", 0, first)
                .put("t@g", 1, second)
                .build(0);
    }

    @Test
    void everyEntryIsAnnouncedWithTheTablesTimeBeforeItIsApplied() {
        apply(commit(1, 1).at(9), false);
        apply(commit(2, 2).at(7), false);

        assertThat(announced).containsExactly("1 at 9 after 0", "2 at 9 after 1");
    }

    @Test
    void anEntryWithoutAuthorReportsOnlyBackwardMovesAndRemovals() {
        apply(commit(5, 5), false);
        apply(commit(6, 4), false);
        apply(new DeleteOffsets(0, new RowSelection("", "g", RowSelection.ANY_BROKER)), false);

        assertThat(events).containsExactly("2:[5>4]", "3:[6>-1, 4>-1]");
    }

    @Test
    void anEntryWithAuthorReportsEveryPosition() {
        apply(new Authored(AUTHOR, commit(5, 5)), false);
        apply(new Authored(AUTHOR, commit(5, 6)), false);

        assertThat(events).containsExactly("1:[-1>5, -1>5]", "2:[5>5, 5>6]");
    }

    /** Applies revisions 1 and 2: two positions at 5, and the default broker's claim. */
    private void attachBroker() {
        apply(commit(5, 5), false);
        apply(new ClaimBroker(0, "", 0, new Claimant(0, "h:1", 1, false)), false);
        events.clear();
    }

    private void applyAdminChange(BrokerRows.Builder previous, BrokerRows.Builder rows) {
        BrokerWrite write = new BrokerWrite(2, 1, 2, 0, BrokerWrite.NO_MARK, 0, rows.build());
        apply(new Authored(AUTHOR, new WriteBrokerOffsets(0, write, previous.build())), false);
    }

    private static BrokerRows.Builder row(boolean replace) {
        return new BrokerRows.Builder("").row("t@g", replace);
    }

    @Test
    void anAdminsResetHasTheBrokersOldOffsetsAndIsNeitherHeldNorSentBack() {
        attachBroker();
        applyAdminChange(row(false).put(0, 7), row(false).put(0, 90).put(2, 90));

        assertThat(events).containsExactly("3:[7>90, -1>90]");
        assertThat(table.held()).isZero();
        assertThat(table.<Integer>read(view -> view.changes("", 2).rows().rows()))
                .isZero();
    }

    @Test
    void anAdminsDeleteIncludesThePositionsThatWereNeverPublished() {
        attachBroker();
        applyAdminChange(row(false).put(0, 7).put(2, 8), row(true));

        assertThat(events).containsExactly("3:[7>-1, 5>-1, 8>-1]");
    }

    @Test
    void anAdminsChangeThatAnUnseenChangeOverrulesIsNoEvent() {
        attachBroker();
        apply(commit(6, 6), false);
        applyAdminChange(row(false).put(0, 7), row(true));

        assertThat(events).isEmpty();
    }

    @Test
    void aClaimIsReportedUnlessItIsRejected() {
        apply(new ClaimGroup(0, "g", "", 0, "first", 1), false);
        apply(new Authored(AUTHOR, new ClaimGroup(0, "g", "", 0, "second", 2)), true);

        assertThat(events).containsExactly("1:[]");
    }
}
