package io.tidemark.table.snapshot;

import io.tidemark.core.offset.RowKey;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.StoredBookmark;
import java.io.IOException;
import java.util.List;

/**
 * Writes and parses a snapshot's member {@code tidemark.bookmarks}. Each bookmark begins a line, and so does each of its
 * rows.
 *
 * <pre>
 * "name":{"group":"…","revision":7,"time":T,"account":"…","reason":"…","positions":1,"rows":{
 * "topic@group@broker-b":{"0":12}
 * }}
 * </pre>
 */
final class BookmarksText {

    private BookmarksText() {}

    /** Writes the member, unless there are no bookmarks. */
    static void write(FrozenOffsets offsets, OffsetJsonWriter json, WrittenPositions written) throws IOException {
        List<StoredBookmark> bookmarks = offsets.bookmarks();
        if (bookmarks.isEmpty()) {
            return;
        }
        json.startTable("bookmarks");
        for (StoredBookmark bookmark : bookmarks) {
            json.startLine(bookmark.name());
            json.member("group", bookmark.group());
            json.member("revision", bookmark.revision());
            json.member("time", bookmark.timeMillis());
            json.unicodeMember("account", bookmark.account());
            json.unicodeMember("reason", bookmark.reason());
            json.member("positions", bookmark.positions());
            json.startTable("rows");
            WrittenPositions rows = new WrittenPositions();
            offsets.<IOException>forEachBookmarkedRow(bookmark.name(), (row, positions) -> {
                json.row(row, positions);
                rows.add(row, positions);
            });
            json.endWithinLine();
            json.end();
            written.add(bookmark, rows);
        }
        json.endWithinLine();
    }

    static void read(OffsetJsonReader json, OffsetTable.Builder table) throws IOException {
        json.startObject("tidemark.bookmarks");
        int count = 0;
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            if (++count > StoredBookmark.COUNT_MAX) {
                throw json.rejected("tidemark.bookmarks has more than " + StoredBookmark.COUNT_MAX + " bookmarks");
            }
            json.startObject("a bookmark");
            OrderedMembers members = new OrderedMembers(json, "the bookmark", name);
            try {
                StoredBookmark bookmark = new StoredBookmark(
                        name,
                        members.text("group"),
                        members.number("revision"),
                        members.number("time"),
                        members.text("account"),
                        members.text("reason"),
                        members.number("positions"));
                table.bookmark(bookmark, readRows(json, members, bookmark.group()));
            } catch (IllegalArgumentException e) {
                throw members.rejected(e.getMessage());
            }
            members.end();
        }
        if (count == 0) {
            throw json.rejected("tidemark.bookmarks is empty");
        }
    }

    private static OffsetTable.Builder readRows(OffsetJsonReader json, OrderedMembers members, String group)
            throws IOException {
        json.startObject(members.next("rows"));
        OffsetTable.Builder rows = new OffsetTable.Builder();
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            String row = RowKey.requireValid(name);
            if (!group.isEmpty() && !RowKey.isOfGroup(row, group)) {
                throw members.rejected("the row " + OffsetJsonReader.abbreviate(row) + " is of another group");
            }
            SnapshotText.readRow(json, row, (queueId, offset) -> rows.put(row, queueId, offset));
        }
        return rows;
    }
}
