package io.tidemark.raft.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.BrokerUpdate;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.ChangeObserver;
import io.tidemark.table.Claim;
import io.tidemark.table.Claimant;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.RowSelection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BrokerFeedsTest implements ChangeObserver {

    private final OffsetTable table = OffsetTable.empty(FormatLevel.HISTORY);
    private long nanos;
    private BrokerFeeds feeds = new BrokerFeeds(() -> nanos, Long.MAX_VALUE);

    @Test
    void reportsTheWholeRowAfterEveryKindOfChange() {
        assertThat(mustRelist("a", -1)).isTrue();

        assertThat(rowsAfter(editor -> editor.put("t@g@a", 0, 5))).containsExactly("t@g@a 0=5");
        assertThat(rowsAfter(editor -> editor.putHeld("t@g@a", 0, 5))).containsExactly("t@g@a 0=5*");
        assertThat(rowsAfter(editor -> editor.release("t@g@a", 0))).containsExactly("t@g@a 0=5");
        assertThat(rowsAfter(editor -> editor.put("t@g@a", 1, 7))).containsExactly("t@g@a 0=5 1=7");
        assertThat(rowsAfter(editor -> editor.copy(new RowSelection("t", "g", "a"), "h")))
                .containsExactly("t@h@a 0=5 1=7");
        assertThat(rowsAfter(editor -> editor.removePositions(List.of(new PositionKey("t@g@a", 0)))))
                .containsExactly("t@g@a 1=7");
        assertThat(rowsAfter(editor -> editor.remove(new RowSelection("t", "g", "a"))))
                .containsExactly("t@g@a");
        assertThat(rowsAbove(0)).containsExactly("t@g@a", "t@h@a 0=5 1=7");
    }

    @Test
    void ignoresOtherBrokersAndUnchangedOffsets() {
        put("a", 1);
        read("a", -1);
        apply(editor -> List.of("t@g0@a", "t@g0@ab", "t@g0").forEach(row -> editor.put(row, 0, 0)));

        assertThat(read("a", 1).isEmpty()).isTrue();
        assertThat(woken()).isEmpty();
    }

    @Test
    void reportsANewAndAForgottenClaim() {
        read("a", -1);
        apply(editor -> editor.putClaim("a", new Claimant(0, "a", 1, false), 0));
        assertThat(woken()).containsExactly("a");
        assertThat(read("a", 0).isEmpty()).isFalse();
        assertThat(read("a", 1).isEmpty()).isTrue();

        apply(editor -> editor.removeClaim("a"));
        assertThat(read("a", 1).isEmpty()).isFalse();
        assertThat(read("a", 1).claim()).isEmpty();
    }

    @Test
    void asksForARelistOutsideTheTrackedRevisions() {
        put("a", 1);
        assertThat(mustRelist("a", 0)).isTrue();
        assertThat(mustRelist("a", 2)).isTrue();
        assertThat(mustRelist("a", 1)).isFalse();

        nanos += TimeUnit.SECONDS.toNanos(61);
        put("a", 1);
        assertThat(mustRelist("a", 1)).as("after an idle minute").isTrue();

        table.replaceWith(new OffsetTable.Builder().build(9, 1, 0, 9));
        put("a", 1);
        assertThat(mustRelist("a", 2)).as("after a snapshot").isTrue();
    }

    @Test
    void followsAHundredThousandRowsHoweverOftenTheyChange() {
        feeds = new BrokerFeeds(() -> nanos, 16 << 20);
        read("a", -1);
        for (int i = 0; i < 4; i++) {
            put("a", 100_000);
        }

        assertThat(read("a", 0).changes().rows().rows()).isEqualTo(100_000);
    }

    @Test
    void asksForARelistIfTheRowsHaveTooManyPositions() {
        read("a", -1);
        apply(editor -> IntStream.rangeClosed(0, BrokerFeeds.SIZE_MAX)
                .forEach(i -> editor.put("t@g" + i / 1_000 + "@a", i % 1_000, 1)));

        assertThat(mustRelist("a", 0)).isTrue();
        assertThat(rowsAbove(0)).isEmpty();
    }

    @Test
    void theLargestFeedGivesWayWhenMemoryIsShort() {
        feeds = new BrokerFeeds(() -> nanos, 10_000);
        read("a", -1);
        read("b", -1);
        put("a", 90);
        put("b", 20);

        assertThat(mustRelist("a", 0)).isTrue();
        assertThat(mustRelist("a", 1)).isFalse();
        assertThat(read("b", 0).changes().rows().rows()).isEqualTo(20);
    }

    @Test
    void limitsTheNumberOfFeeds() {
        IntStream.range(0, Claim.COUNT_MAX).forEach(i -> read("b" + i, -1));

        assertThatThrownBy(() -> read("a", -1)).isInstanceOf(TooManyFeedsException.class);
        assertThat(mustRelist("b0", 0)).isFalse();
    }

    private long revision() {
        return table.summary().index();
    }

    private void apply(Consumer<OffsetEditor> entry) {
        table.apply(revision() + 1, 1, 0, entry, this);
    }

    private void put(String broker, int rows) {
        apply(editor -> IntStream.range(0, rows).forEach(i -> editor.put("t@g" + i + "@" + broker, 0, revision())));
    }

    private BrokerUpdate read(String broker, long since) {
        return table.read(view -> feeds.read(broker, since, view));
    }

    private boolean mustRelist(String broker, long since) {
        return read(broker, since).changes().relist();
    }

    private List<String> woken() {
        List<String> brokers = new ArrayList<>();
        feeds.forEachChangedBroker(brokers::add);
        return brokers;
    }

    private List<String> rowsAfter(Consumer<OffsetEditor> entry) {
        apply(entry);
        assertThat(woken()).containsExactly("a");
        return rowsAbove(revision() - 1);
    }

    private List<String> rowsAbove(long since) {
        BrokerRows rows = read("a", since).changes().rows();
        List<String> texts = new ArrayList<>();
        for (int r = 0; r < rows.rows(); r++) {
            StringBuilder text = new StringBuilder(rows.key(r));
            for (int at = rows.start(r); at < rows.end(r); at++) {
                text.append(" " + rows.queueId(at) + "=" + rows.offset(at) + (rows.held(at) ? "*" : ""));
            }
            texts.add(text.toString());
        }
        return texts;
    }

    @Override
    public boolean wantsAll() {
        feeds.beginEntry(revision(), revision() + 1);
        return false;
    }

    @Override
    public void changed(String row, int queueId, long before, long after) {}

    @Override
    public void rowChanged(String row) {
        feeds.rowChanged(row);
    }

    @Override
    public void claimChanged(String broker) {
        feeds.claimChanged(broker);
    }
}
