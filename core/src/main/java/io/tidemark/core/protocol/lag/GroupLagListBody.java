package io.tidemark.core.protocol.lag;

import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.PageResponseHeader;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The JSON body of a successful response to {@code LIST_GROUP_LAG}, whose header is a {@link PageResponseHeader}.
 * Decoders skip unknown members.
 *
 * @param statuses the number of groups with each status, on all pages and regardless of the status filter
 * @param next the cursor for the next page; "" on the last page
 * @param unknown the number of groups whose status is unknown, counted like {@code statuses}
 */
public record GroupLagListBody(
        List<GroupLagSummary> groups, Map<GroupStatus, Long> statuses, String next, long unknown) {
    public GroupLagListBody {
        groups = List.copyOf(groups);
        statuses = Collections.unmodifiableMap(new TreeMap<>(statuses));
        Objects.requireNonNull(next, "next");
    }

    public byte[] encode() {
        return JsonBody.encode(this);
    }

    /**
     * Decodes a body.
     *
     * @throws InvalidFieldException if the body is malformed
     */
    public static GroupLagListBody decode(byte[] bytes) {
        return JsonBody.decode(bytes, GroupLagListBody.class, "not a list of groups with their lag");
    }
}
