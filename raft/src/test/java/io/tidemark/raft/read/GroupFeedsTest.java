package io.tidemark.raft.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.GroupChanges;
import io.tidemark.raft.GroupChanges.Change;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class GroupFeedsTest {

    private long nanos;
    private long revision = 10;
    private final GroupFeeds feeds = new GroupFeeds(() -> nanos);

    /** Applies an entry that moves queue 0 of a row by one, and returns whether any feed was active. */
    private boolean commit(String row) {
        boolean active = feeds.beginEntry(revision, ++revision);
        if (active) {
            feeds.record(row, 0, revision - 1, revision, 1_000 * revision);
        }
        return active;
    }

    private GroupChanges read(String group, long since) {
        return feeds.changes(group, since, revision);
    }

    @Test
    void aFeedHasItsGroupsChangesAfterTheRevisionAskedFor() {
        assertThat(commit("t@g")).isFalse();
        assertThat(read("g", -1).isEmpty()).isTrue();
        commit("t@g");
        commit("t@other");
        commit("t@g@broker");

        assertThat(read("g", 11).changes()).extracting(Change::revision).containsExactly(12L, 14L);
        assertThat(read("g", 12).changes())
                .containsExactly(new Change(new PositionKey("t@g@broker", 0), 13, 14, 14, 14_000));
    }

    @Test
    void aRevisionBeforeTheFeedOrBeyondTheTableNeedsARelist() {
        assertThat(read("g", 9).relist()).isTrue();
        assertThat(read("g", 10).relist()).isFalse();
        assertThat(read("g", 11).relist()).isTrue();
    }

    @Test
    void aClientThatFallsBehindNeedsARelist() {
        read("g", -1);
        for (int i = 0; i <= GroupFeeds.CHANGES_MAX; i++) {
            commit("t@g");
        }

        assertThat(read("g", 10).relist()).isTrue();
        assertThat(read("g", 11).changes()).hasSize(GroupFeeds.CHANGES_MAX);
    }

    @Test
    void anInstalledSnapshotNeedsARelist() {
        read("g", -1);
        revision = 500;
        commit("t@g");

        assertThat(read("g", 10).relist()).isTrue();
    }

    @Test
    void aFeedEndsAMinuteAfterItsLastRead() {
        read("g", -1);
        nanos += TimeUnit.SECONDS.toNanos(60);
        assertThat(commit("t@g")).isTrue();
        nanos++;
        assertThat(commit("t@g")).isFalse();
    }

    @Test
    void groupBeyondTheLimitGetsNoFeedAndEvictsNone() {
        for (int i = 0; i < GroupFeeds.FEEDS_MAX; i++) {
            read("g" + i, -1);
        }

        assertThatThrownBy(() -> read("further", -1)).isInstanceOf(TooManyFeedsException.class);
        commit("t@g0");
        assertThat(read("g0", 10).changes()).hasSize(1);

        nanos += TimeUnit.SECONDS.toNanos(61);
        assertThat(read("further", -1).isEmpty()).isTrue();
    }
}
