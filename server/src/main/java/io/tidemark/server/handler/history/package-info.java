/** Handlers for the requests that read history: events, samples, past offsets, operations and the export. */
@NullMarked
package io.tidemark.server.handler.history;

import org.jspecify.annotations.NullMarked;

/*
 * Any node accepts these requests of the protocol. See also permissions and limits.
 *
 * - 11027 READ_HISTORY: ext fields: [consumerGroup or bname] [topic] [search] [kind] [status] [samples] [sinceMillis] [untilMillis]
 *   [stepMillis] [after] [max]; response on success: revision, body: events or samples
 * - 11028 READ_AS_OF: ext fields: [consumerGroup] [topic]; timeMillis or revision; [after]; response on success: revision, body:
 *   samples
 * - 11029 READ_OPERATION: ext fields: revision [after]; response on success: revision, body: events
 * - 11030 RESTORE_OFFSETS: ext fields: [undoes] [reason] [operation]; body: positions with offsets; response on success: revision
 *   changed
 * - 11031 CREATE_BOOKMARK: ext fields: name [consumerGroup] [reason] [operation]; response on success: revision changed
 * - 11032 DELETE_BOOKMARK: ext fields: name [consumerGroup] [reason] [operation]; response on success: revision changed
 * - 11033 LIST_BOOKMARKS: ext fields: [consumerGroup]; response on success: revision, body: bookmarks
 * - 11034 READ_BOOKMARK: ext fields: name [consumerGroup] [after]; response on success: revision [more], body: as for DESCRIBE_GROUP
 * - 11035 WATCH_GROUP: ext fields: consumerGroup [since] [waitMillis]; response on success: revision [relist], body: changes
 * - 11036 COMMIT_IF: ext fields: [consumerGroup token sequence [scope]]; body: positions, offsets and conditions; response on success:
 *   revision
 * - 11037 DESCRIBE_GROUP_CLAIM: ext fields: consumerGroup [scope]; response on success: revision token [owner session] [sequence]
 * - 11038 CLAIM_GROUP: ext fields: consumerGroup [scope] previousToken owner session; response on success: revision
 * - 11039 RELEASE_GROUP_CLAIM: ext fields: consumerGroup [scope] token; response on success: revision
 * - 11040 EXPORT_HISTORY: ext fields: [after]; response on success: revision [next], body: a part
 *
 * docs/reference/http.md has the JSON and the filters.
 *
 * EXPORT_HISTORY returns the node's whole history in opaque parts, for a backup. Send each response's next to the same node as after,
 * until a response has no next.
 *
 * RESTORE_OFFSETS has the body of COMMIT_OFFSETS. It sets and holds positions like a reset, in one log entry. An offset of -1, written
 * as a varint of ten bytes, removes its position. To undo an operation, a client reads it with READ_OPERATION and restores the before
 * values.
 *
 * CREATE_BOOKMARK writes the command CreateBookmark, and gets 1 REFUSED if the name is taken. changed is always 0. DELETE_BOOKMARK
 * with consumerGroup deletes only a bookmark that was created for that group. DELETE_BOOKMARK and READ_BOOKMARK get 22 NOT_FOUND if
 * there is no such bookmark.
 *
 * LIST_BOOKMARKS and READ_BOOKMARK with consumerGroup cover that group's bookmarks and the bookmarks of all groups, and READ_BOOKMARK
 * then returns only that group's positions. Its after is the last row key of the previous page.
 *
 * A running consumer can commit its old offset before it learns of an admin tool's reset, and the broker then moves the queue again
 * under the same operation. READ_HISTORY leaves out such an entry, so that one reset is one event.
 *
 * READ_OPERATION returns the event at revision and all events with the same operation, with the positions of all groups. It gets 22
 * NOT_FOUND if history has no event at that revision. That response has the field complete, which is false if the node's history has a
 * gap there.
 */
