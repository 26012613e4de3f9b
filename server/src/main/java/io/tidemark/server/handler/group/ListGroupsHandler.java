package io.tidemark.server.handler.group;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.GroupListBody;
import io.tidemark.core.protocol.ListGroupsRequestHeader;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import io.tidemark.table.OffsetRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Handles {@code LIST_GROUPS}: returns the groups that have positions on any broker, one page at a time. */
public final class ListGroupsHandler implements RequestHandler {

    private final TableScans scans;

    public ListGroupsHandler(TableScans scans) {
        this.scans = scans;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        ListGroupsRequestHeader header = ListGroupsRequestHeader.from(request.extFields());
        scans.submit(exchange, header.consistency(), new PageScan(header.search(), header.after(), header.max()));
    }

    /** Collects the first groups after a name. Rows arrive unordered, so a new group may evict the last one. */
    private static final class PageScan implements TableScan {

        /** In lower case. */
        private final String search;

        private final String after;
        private final int max;

        /**
         * Invariant: holds at most {@link #max} groups, and every evicted group sorts after the last one. An evicted
         * group never returns, because the groups before it remain.
         */
        private final NavigableMap<String, CountedGroup> groups = new TreeMap<>();

        private boolean more;

        PageScan(String search, String after, int max) {
            this.search = search.toLowerCase(Locale.ROOT);
            this.after = after;
            this.max = max;
        }

        @Override
        public void row(String row, OffsetRow offsets) {
            String group = RowKey.group(row);
            if (group.compareTo(after) <= 0
                    || (!search.isEmpty() && !group.toLowerCase(Locale.ROOT).contains(search))) {
                return;
            }
            groups.computeIfAbsent(group, name -> new CountedGroup()).add(row, offsets);
            if (groups.size() > max) {
                more = true;
                groups.pollLastEntry();
            }
        }

        @Override
        public boolean isLarge() {
            return max > ListGroupsRequestHeader.MAX_DEFAULT;
        }

        @Override
        public void respond(ScanResponder responder) {
            List<GroupListBody.Group> page = new ArrayList<>(groups.size());
            groups.forEach((name, counted) -> page.add(counted.result(name)));
            responder.succeed(
                    new PageResponseHeader(responder.revision(), responder.stale(), more).toFields(),
                    new GroupListBody(page).encode());
        }
    }

    /** Totals of one group. Keeps row keys, because the table has no separate strings for the names in them. */
    private static final class CountedGroup {

        private final List<String> rows = new ArrayList<>(1);
        private long positions;
        private long movedSeconds;
        private long committedSeconds;

        void add(String row, OffsetRow offsets) {
            rows.add(row);
            positions += offsets.size();
            movedSeconds = Math.max(movedSeconds, offsets.movedSeconds());
            committedSeconds = Math.max(committedSeconds, offsets.committedSeconds());
        }

        GroupListBody.Group result(String name) {
            return new GroupListBody.Group(
                    name,
                    different(rows.stream().map(RowKey::topic)),
                    positions,
                    different(rows.stream().map(RowKey::broker)),
                    1_000 * movedSeconds,
                    1_000 * committedSeconds);
        }

        private static int different(Stream<String> names) {
            return (int) names.distinct().count();
        }
    }
}
