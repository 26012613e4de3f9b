/** Handles the brokers' queue reports, and the requests for lag and status. Internal. */
@NullMarked
package io.tidemark.server.handler.lag;

import org.jspecify.annotations.NullMarked;

/*
 * - 11042 LIST_GROUP_LAG: ext fields: [search] [topic] [bname] [idleMillis], paging; response on success: revision [stale] [more],
 *   JSON: groups statuses next unknown
 * - 11043 DESCRIBE_GROUP_LAG: ext fields: consumerGroup, paging; response on success: the same fields, JSON: summary positions
 *   statuses next unknown queuesWithoutOffset steps
 *
 * Both take consistency, which applies to the offsets. DESCRIBE_GROUP_LAG fails like DESCRIBE_GROUP if the group has no positions.
 *
 * docs/reference/http.md has the JSON and the filters.
 */
