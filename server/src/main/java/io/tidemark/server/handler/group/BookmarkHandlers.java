package io.tidemark.server.handler.group;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.BookmarkListBody;
import io.tidemark.core.protocol.BookmarkRequestHeader;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.TableChange;
import io.tidemark.server.request.Authors;
import io.tidemark.server.request.ChangeResponder;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.ReadResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.ResponsePermits;
import io.tidemark.server.request.WireNames;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableLookup;
import io.tidemark.server.scan.TableScans;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetView;
import io.tidemark.table.StoredBookmark;
import java.util.List;
import java.util.Optional;

/**
 * Handles the requests that create, delete, list and read bookmarks. The router checks permissions only for the group
 * that a request names, so such a request must never reach another group's bookmark or positions.
 */
public final class BookmarkHandlers {

    private static final int LISTS_MAX = 16;

    private final OffsetStore store;
    private final TableScans scans;
    private final ResponsePermits lists = new ResponsePermits(LISTS_MAX, "lists of bookmarks");

    public BookmarkHandlers(OffsetStore store, TableScans scans) {
        this.store = store;
        this.scans = scans;
    }

    public void create(RemotingCommand request, RequestExchange exchange) {
        TableChange create = TableChange.createBookmark(name(request), NameFields.optionalGroup(request.extFields()))
                .by(Authors.of(ChangeKind.BOOKMARK, request, exchange));
        if (!exchange.rejectBeyondRate(1)) {
            store.change(create, new ChangeResponder(exchange));
        }
    }

    public void delete(RemotingCommand request, RequestExchange exchange) {
        String name = name(request);
        String group = NameFields.optionalGroup(request.extFields());
        Author author = Authors.of(ChangeKind.BOOKMARK, request, exchange);
        if (exchange.rejectBeyondRate(1)) {
            return;
        }
        store.read(view -> find(view.bookmarks(), name, group), new ReadResponder<>(exchange, (revision, found) -> {
            if (found.isEmpty()) {
                exchange.fail(ErrorKind.NOT_FOUND, missing(name, group), AnswerHeader.notFound(revision, false));
            } else if (!group.isEmpty() && found.get().group().isEmpty()) {
                exchange.fail(
                        ErrorKind.REFUSED, "bookmark=" + name + " covers all groups; delete it without naming a group");
            } else {
                store.change(
                        TableChange.deleteBookmark(name, found.get().group()).by(author),
                        new ChangeResponder(exchange));
            }
        }));
    }

    public void list(RemotingCommand request, RequestExchange exchange) {
        String group = NameFields.optionalGroup(request.extFields());
        if (!lists.admit(exchange)) {
            return;
        }
        store.read(OffsetView::bookmarks, new ReadResponder<>(exchange, (revision, all) -> {
            List<BookmarkListBody.Bookmark> listed = all.stream()
                    .filter(bookmark -> covers(bookmark, group))
                    .map(BookmarkHandlers::listed)
                    .toList();
            exchange.succeed(AnswerHeader.success(revision).toFields(), new BookmarkListBody(listed).encode());
        }));
    }

    public void read(RemotingCommand request, RequestExchange exchange) {
        String name = name(request);
        String group = NameFields.optionalGroup(request.extFields());
        String after = BookmarkRequestHeader.from(request.extFields()).after();
        TableLookup lookup = responder -> readPage(responder, name, group, after);
        scans.submit(exchange, Consistency.LINEARIZABLE, lookup);
    }

    private static void readPage(ScanResponder responder, String name, String group, String after) {
        FrozenOffsets table = responder.table();
        if (find(table.bookmarks(), name, group).isEmpty()) {
            responder.missing(ErrorKind.NOT_FOUND, missing(name, group));
        } else {
            OrderedPage page = new OrderedPage(responder);
            table.forEachBookmarkedRowAfter(name, after, (row, offsets) -> {
                boolean wanted = group.isEmpty() || RowKey.isOfGroup(row, group);
                return !wanted || page.take(row, offsets);
            });
            page.send();
        }
    }

    private static String name(RemotingCommand request) {
        String name = BookmarkRequestHeader.from(request.extFields()).name();
        try {
            return StoredBookmark.requireName(name);
        } catch (IllegalArgumentException e) {
            throw WireNames.invalid(FieldName.NAME, e);
        }
    }

    private static Optional<StoredBookmark> find(List<StoredBookmark> all, String name, String group) {
        return all.stream()
                .filter(bookmark -> bookmark.name().equals(name) && covers(bookmark, group))
                .findFirst();
    }

    /** Returns whether a request for {@code group}, which is "" for all groups, may see the bookmark. */
    private static boolean covers(StoredBookmark bookmark, String group) {
        return group.isEmpty() || bookmark.group().isEmpty() || bookmark.group().equals(group);
    }

    private static String missing(String name, String group) {
        return "there is no bookmark=" + name + (group.isEmpty() ? "" : " for group=" + group)
                + "; see 'tidemark bookmarks list'";
    }

    private static BookmarkListBody.Bookmark listed(StoredBookmark bookmark) {
        return new BookmarkListBody.Bookmark(
                bookmark.name(),
                bookmark.group(),
                bookmark.revision(),
                bookmark.timeMillis(),
                bookmark.account(),
                bookmark.reason(),
                bookmark.positions());
    }
}
