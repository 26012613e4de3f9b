package io.tidemark.server.handler.group;

import static io.tidemark.server.remoting.BrokerSession.errorOf;
import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.BookmarkListBody;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.GroupOffsetsBody;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.PositionList;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.server.remoting.AccountFixture;
import io.tidemark.server.remoting.AccountSession;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BookmarkRequestsTest extends AccountFixture {

    private void createBookmarks() throws Exception {
        ops.commit("orders billing 0 5", "orders payroll 0 6");
        succeeded(ops.call(RequestCode.CREATE_BOOKMARK, "name=all reason=deploy"));
        succeeded(ops.call(RequestCode.CREATE_BOOKMARK, "name=theirs consumerGroup=payroll"));
        succeeded(as("owner").call(RequestCode.CREATE_BOOKMARK, "name=mine consumerGroup=billing"));
        ops.commit("orders billing 0 50", "orders payroll 0 60");
    }

    private static List<BookmarkListBody.Bookmark> listed(AccountSession session, String fields) throws Exception {
        return BookmarkListBody.decode(succeeded(session.call(RequestCode.LIST_BOOKMARKS, fields))
                        .body())
                .bookmarks();
    }

    @Test
    void aBookmarkKeepsItsOffsetsUntilItIsDeleted() throws Exception {
        createBookmarks();

        assertThat(listed(ops, ""))
                .extracting(b -> b.name(), b -> b.group(), b -> b.account(), b -> b.reason(), b -> b.positions())
                .containsExactly(
                        tuple("all", "", "ops", "deploy", 2L),
                        tuple("mine", "billing", "owner", "", 1L),
                        tuple("theirs", "payroll", "ops", "", 1L));
        assertThat(AccountSession.positionsOf(ops.call(RequestCode.READ_BOOKMARK, "name=all")))
                .containsExactlyInAnyOrder("orders billing 0 5", "orders payroll 0 6");
        assertThat(errorOf(ops.call(RequestCode.CREATE_BOOKMARK, "name=all"))).isEqualTo(ErrorKind.REFUSED);

        succeeded(ops.call(RequestCode.DELETE_BOOKMARK, "name=all"));

        assertThat(errorOf(ops.call(RequestCode.READ_BOOKMARK, "name=all"))).isEqualTo(ErrorKind.NOT_FOUND);
        assertThat(errorOf(ops.call(RequestCode.DELETE_BOOKMARK, "name=all"))).isEqualTo(ErrorKind.NOT_FOUND);
    }

    @Test
    void anAccountReachesOnlyItsGroupsBookmarksAndPositions() throws Exception {
        createBookmarks();
        AccountSession owner = as("owner");

        assertThat(listed(owner, "consumerGroup=billing"))
                .extracting(BookmarkListBody.Bookmark::name)
                .containsExactly("all", "mine");
        assertThat(AccountSession.positionsOf(owner.call(RequestCode.READ_BOOKMARK, "name=all consumerGroup=billing")))
                .containsExactly("orders billing 0 5");
        for (int code = RequestCode.CREATE_BOOKMARK; code <= RequestCode.READ_BOOKMARK; code++) {
            assertThat(errorOf(owner.call(code, "name=all"))).isEqualTo(ErrorKind.NO_PERMISSION);
        }
        assertThat(errorOf(owner.call(RequestCode.READ_BOOKMARK, "name=theirs consumerGroup=billing")))
                .isEqualTo(ErrorKind.NOT_FOUND);
        assertThat(errorOf(owner.call(RequestCode.DELETE_BOOKMARK, "name=theirs consumerGroup=billing")))
                .isEqualTo(ErrorKind.NOT_FOUND);
        assertThat(errorOf(owner.call(RequestCode.DELETE_BOOKMARK, "name=all consumerGroup=billing")))
                .isEqualTo(ErrorKind.REFUSED);
        assertThat(errorOf(as("app").call(RequestCode.DELETE_BOOKMARK, "name=mine consumerGroup=billing")))
                .isEqualTo(ErrorKind.NO_PERMISSION);
        succeeded(owner.call(RequestCode.DELETE_BOOKMARK, "name=mine consumerGroup=billing"));
        assertThat(listed(ops, "")).extracting(BookmarkListBody.Bookmark::name).containsExactly("all", "theirs");
    }

    @Test
    void aLargeBookmarkIsReadInPages() throws Exception {
        for (String topic : List.of("a", "b")) {
            served.store.commitAndWait(IntStream.range(0, 33_000)
                    .mapToObj(queue -> new Position(PositionKey.of("", topic, "g", queue), 1))
                    .toList());
        }
        succeeded(ops.call(RequestCode.CREATE_BOOKMARK, "name=large"));

        RemotingCommand first = succeeded(ops.call(RequestCode.READ_BOOKMARK, "name=large"));
        String topic = GroupOffsetsBody.decode(first.body()).positions().topic(0);
        RemotingCommand second = succeeded(ops.call(RequestCode.READ_BOOKMARK, "name=large after=" + topic + "@g"));

        assertThat(PageResponseHeader.from(first.extFields()).more()).isTrue();
        assertThat(PageResponseHeader.from(second.extFields()).more()).isFalse();
        PositionList rest = GroupOffsetsBody.decode(second.body()).positions();
        assertThat(rest.size()).isEqualTo(33_000);
        assertThat(rest.topic(0)).isNotEqualTo(topic);
    }

    @Test
    void anInvalidNameIsRejected() throws Exception {
        for (String name : List.of("", "a\nb", "x".repeat(10_000))) {
            RemotingCommand response = ops.call(RequestCode.CREATE_BOOKMARK, "name=" + name);

            assertThat(errorOf(response)).isEqualTo(ErrorKind.INVALID_FIELD);
            assertThat(response.remark())
                    .startsWith("name")
                    .doesNotContain("\n")
                    .hasSizeLessThan(300);
        }
    }
}
