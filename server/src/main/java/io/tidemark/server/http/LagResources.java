package io.tidemark.server.http;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.GroupLagListBody;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code /api/v1/lag} and {@code /api/v1/lag/NAME}, served as LIST_GROUP_LAG and DESCRIBE_GROUP_LAG requests. */
final class LagResources {

    private final RemotingResponses responses;

    LagResources(RemotingResponses responses) {
        this.responses = responses;
    }

    /** @param next the value of {@code after} for the next page, or null on the last page */
    private record Groups(
            long timeMillis,
            long revision,
            boolean stale,
            List<GroupLagSummary> groups,
            Map<GroupStatus, Long> statuses,
            @Nullable String next,
            long unknown,
            long losing) {}

    private record Group(
            long timeMillis,
            long revision,
            boolean stale,
            GroupLagSummary summary,
            List<GroupLagBody.Position> positions,
            Map<GroupStatus, Long> statuses,
            @Nullable String next,
            long unknown,
            List<GroupLagBody.Position> queuesWithoutOffset,
            long losing,
            List<GroupLagBody.Step> steps) {}

    void list(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown(
                FieldName.SEARCH,
                FieldName.TOPIC,
                FieldName.BROKER_NAME,
                FieldName.IDLE_MILLIS,
                FieldName.STATUS,
                FieldName.LOSING,
                FieldName.SORT,
                FieldName.REVERSE,
                FieldName.AFTER,
                FieldName.MAX,
                FieldName.CONSISTENCY);
        responses.ask(
                request.requester(),
                RequestCode.LIST_GROUP_LAG,
                request.extFields().addFlag(FieldName.KNOWS_FAILING, true).build(),
                reply,
                response -> {
                    PageResponseHeader page = PageResponseHeader.from(response.extFields());
                    GroupLagListBody body = GroupLagListBody.decode(response.body());
                    return new Groups(
                            System.currentTimeMillis(),
                            page.revision(),
                            page.stale(),
                            body.groups(),
                            body.statuses(),
                            RemotingResponses.next(body.next()),
                            body.unknown(),
                            losing(response.extFields()));
                });
    }

    private static long losing(ExtFields response) {
        return Long.parseLong(response.getOr(FieldName.LOSING, "0"));
    }

    void describe(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown(
                FieldName.STATUS,
                FieldName.LOSING,
                FieldName.SORT,
                FieldName.REVERSE,
                FieldName.AFTER,
                FieldName.MAX,
                FieldName.CONSISTENCY);
        responses.ask(
                request.requester(),
                RequestCode.DESCRIBE_GROUP_LAG,
                request.groupFields().addFlag(FieldName.KNOWS_FAILING, true).build(),
                reply,
                response -> {
                    PageResponseHeader page = PageResponseHeader.from(response.extFields());
                    GroupLagBody body = GroupLagBody.decode(response.body());
                    return new Group(
                            System.currentTimeMillis(),
                            page.revision(),
                            page.stale(),
                            body.summary(),
                            body.positions(),
                            body.statuses(),
                            RemotingResponses.next(body.next()),
                            body.unknown(),
                            body.queuesWithoutOffset(),
                            losing(response.extFields()),
                            body.steps());
                });
    }
}
