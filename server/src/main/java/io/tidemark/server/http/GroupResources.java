package io.tidemark.server.http;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.GroupListBody;
import io.tidemark.core.protocol.GroupOffsetsBody;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.PositionList;
import io.tidemark.core.protocol.RequestCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code /api/v1/groups} and {@code /api/v1/groups/NAME}: pages of groups, and of one group's positions. They are
 * served as LIST_GROUPS and DESCRIBE_GROUP requests with the same fields, so they share table scans and the scan limit
 * with clients.
 */
final class GroupResources {

    private final RemotingResponses responses;
    private final OffsetRates rates = new OffsetRates(System::nanoTime);

    GroupResources(RemotingResponses responses) {
        this.responses = responses;
    }

    /**
     * @param timeMillis the node's time of the response, in epoch milliseconds
     * @param next the value of {@code after} for the next page, or null on the last page
     */
    private record Groups(
            long timeMillis,
            long revision,
            boolean stale,
            List<GroupListBody.Group> groups,
            @Nullable String next) {}

    /** @param next as above */
    private record Group(
            long timeMillis,
            String group,
            long revision,
            boolean stale,
            List<Position> positions,
            @Nullable String next) {}

    /**
     * @param broker "" for the default broker
     * @param held whether a reset holds the position until a consumer acquires it
     * @param movedMillis when an offset in its row last changed, in epoch milliseconds; 0 if that was before the node
     *     loaded its table
     * @param committedMillis likewise, when an offset in its row was last committed or reset, even to the same value
     * @param movedPerSecond the rate of change of this offset; null until the page has been polled for long enough
     */
    private record Position(
            String broker,
            String topic,
            int queueId,
            long offset,
            boolean held,
            long movedMillis,
            long committedMillis,
            @Nullable Double movedPerSecond) {}

    void list(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown(FieldName.SEARCH, FieldName.AFTER, FieldName.MAX, FieldName.CONSISTENCY);
        responses.ask(
                request.requester(),
                RequestCode.LIST_GROUPS,
                request.extFields().build(),
                reply,
                response -> {
                    PageResponseHeader page = PageResponseHeader.from(response.extFields());
                    List<GroupListBody.Group> groups =
                            GroupListBody.decode(response.body()).groups();
                    return new Groups(
                            System.currentTimeMillis(),
                            page.revision(),
                            page.stale(),
                            groups,
                            page.more() ? groups.get(groups.size() - 1).group() : null);
                });
    }

    void describe(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown(FieldName.AFTER, FieldName.CONSISTENCY);
        ExtFields fields = request.groupFields().build();
        responses.ask(request.requester(), RequestCode.DESCRIBE_GROUP, fields, reply, response -> {
            PageResponseHeader page = PageResponseHeader.from(response.extFields());
            GroupOffsetsBody body = GroupOffsetsBody.decode(response.body());
            // All requesters of a page share its rates, and the key must not retain their credentials.
            HttpRequest key = request.by(Requester.UNKNOWN);
            return new Group(
                    System.currentTimeMillis(),
                    request.name(),
                    page.revision(),
                    page.stale(),
                    positions(body, rates.look(key, page.revision(), body)),
                    page.more() ? lastRow(body.positions()) : null);
        });
    }

    private static List<Position> positions(GroupOffsetsBody body, @Nullable Double[] perSecond) {
        PositionList list = body.positions();
        List<Position> positions = new ArrayList<>(list.size());
        for (int i = 0; i < list.size(); i++) {
            int row = list.rowOf(i);
            positions.add(new Position(
                    list.broker(row),
                    list.topic(row),
                    list.queueId(i),
                    body.offset(i),
                    body.held(i),
                    1_000 * body.movedSeconds(row),
                    1_000 * body.committedSeconds(row),
                    perSecond[i]));
        }
        return positions;
    }

    private static String lastRow(PositionList positions) {
        int row = positions.rowOf(positions.size() - 1);
        return RowKey.of(positions.broker(row), positions.topic(row), positions.group(row));
    }
}
