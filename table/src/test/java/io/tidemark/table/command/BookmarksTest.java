package io.tidemark.table.command;

import static io.tidemark.table.command.LevelFourTable.commit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.OffsetView;
import io.tidemark.table.RowSelection;
import io.tidemark.table.StoredBookmark;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BookmarksTest {

    private final LevelFourTable store = new LevelFourTable();

    private List<String> rowsAfter(String after, int rowsMax) {
        List<String> rows = new ArrayList<>();
        store.table
                .freeze()
                .forEachBookmarkedRowAfter("b", after, (row, offsets) -> rows.add(row) && rows.size() < rowsMax);
        return rows;
    }

    @Test
    void aBookmarkRecordsItsAuthorAndTheTablesTime() {
        store.apply(commit("t@g", 0, 5).at(9_000));
        store.apply(commit("t@g@b", 0, 6));
        store.apply(commit("t@other", 0, 7));
        Author author = new Author(ChangeKind.BOOKMARK, "ops", "h:1", "release", 0, 0);
        long revision = store.apply(new Authored(author, new CreateBookmark(8_000, "b", "g")));

        assertThat(store.table.read(OffsetView::bookmarks))
                .containsExactly(new StoredBookmark("b", "g", revision, 9_000, "ops", "release", 2));
    }

    @Test
    void pagesListEveryRowOnceAfterTheGroupIsDeleted() {
        IntStream.range(0, 50).forEach(topic -> store.apply(commit("t" + topic + "@g", 0, topic)));
        store.apply(new CreateBookmark(0, "b", "g"));
        store.apply(new DeleteOffsets(0, new RowSelection("", "g", RowSelection.ANY_BROKER)));

        List<String> rows = rowsAfter("", 20);
        rows.addAll(rowsAfter(rows.get(19), 100));
        assertThat(rows).hasSize(50).doesNotHaveDuplicates();
    }

    @Test
    void aNameMustBeFreeToCreateAndTakenToDelete() {
        assertThat(store.reject(new DeleteBookmark(0, "b", "g"), Rejection.Kind.REFUSED))
                .contains("'b' does not exist");
        store.apply(new CreateBookmark(0, "b", "g"));
        Author author = new Author(ChangeKind.BOOKMARK, "", "", "", 0, 0);
        assertThat(store.reject(new Authored(author, new CreateBookmark(0, "b", "")), Rejection.Kind.REFUSED))
                .contains("'b' already exists");
    }

    @Test
    void aDeleteLeavesAnotherGroupsBookmarkOfTheSameName() {
        store.apply(new CreateBookmark(0, "b", "other"));

        assertThat(store.reject(new DeleteBookmark(0, "b", "g"), Rejection.Kind.REFUSED))
                .contains("'b' does not exist for group=g");
        store.reject(new DeleteBookmark(0, "b", ""), Rejection.Kind.REFUSED);
        store.apply(new DeleteBookmark(0, "b", "other"));
        assertThat(store.table.read(OffsetView::bookmarks)).isEmpty();
    }

    @Test
    void aBookmarkCountsInTheHeapEstimateUntilItIsDeleted() {
        store.apply(commit("t@g", 0, 5));
        long bytes = store.table.heapBytes();
        CreateBookmark create = new CreateBookmark(0, "b", "");
        assertThat(store.table.<Long>read(create::heapBytes)).isEqualTo(bytes);

        store.apply(create);
        assertThat(store.table.heapBytes()).isGreaterThan(2 * bytes);
        store.apply(new DeleteBookmark(0, "b", ""));
        assertThat(store.table.heapBytes()).isEqualTo(bytes);
    }

    @Test
    void theNumberOfBookmarksIsBounded() {
        for (int i = 0; i < StoredBookmark.OF_ALL_GROUPS_MAX; i++) {
            store.apply(new CreateBookmark(0, "all" + i, ""));
        }
        assertThat(store.reject(new CreateBookmark(0, "b", ""), Rejection.Kind.NO_SPACE))
                .contains("10 bookmarks of all groups", "tidemark bookmarks delete");
        for (int i = StoredBookmark.OF_ALL_GROUPS_MAX; i < StoredBookmark.COUNT_MAX; i++) {
            store.apply(new CreateBookmark(0, "one" + i, "g"));
        }
        assertThat(store.reject(new CreateBookmark(0, "b", "g"), Rejection.Kind.NO_SPACE))
                .contains("1000 bookmarks");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-x", "a b", "a@b", "a\n", "é"})
    void aNameThatWouldNeedQuotesIsRejected(String name) {
        assertThatThrownBy(() -> new CreateBookmark(0, name, ""))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("bookmark name");
    }
}
