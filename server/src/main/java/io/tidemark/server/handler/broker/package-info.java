/**
 * Handlers for brokers' claims, writes, listings and watches. May use {@code request} and {@code scan}.
 *
 * <p>Internal: types are public only for the other packages of the server.
 */
@NullMarked
package io.tidemark.server.handler.broker;

import org.jspecify.annotations.NullMarked;

/*
 * The broker plug-in uses these requests. They share the frames, signatures and response codes of the protocol. Any node accepts them,
 * and all reads are linearizable.
 *
 * - 11019 DESCRIBE_CLAIM: ext fields: bname; response on success: revision [follower] [forgotten], the claim's fields
 * - 11020 CLAIM_BROKER: ext fields: bname previousToken epoch owner session [acting]; response on success: revision
 * - 11021 WRITE_BROKER_OFFSETS: ext fields: bname token sequence seen logPosition [mark] [skipped] [lineage] [observing] [mayWait]
 *   [confirm] [kind ...]; body: rows; response on success: revision [follower] [confirmed] [pauseMillis], body: rejections
 * - 11022 ADVANCE_BROKER_OFFSETS: ext fields: bname token sequence [mayWait]; body: rows; response on success: revision [follower]
 *   [pauseMillis], body: rejections
 * - 11023 LIST_BROKER_OFFSETS: ext fields: bname [after] [row]; response on success: revision [more], body: rows
 * - 11024 WATCH_BROKER: ext fields: bname since [waitMillis]; response on success: revision [relist], body: rows
 * - 11025 LIST_BROKERS: response on success: revision, body: JSON
 * - 11026 FORGET_BROKER: ext fields: bname; response on success: revision changed
 * - 11041 REPORT_QUEUES: ext fields: bname token sequence; body: queues
 * - 11050 NOTE_BROKER: ext fields: bname kind text [informational]; response on success: revision
 * - 11051 FOLLOW_BROKER: ext fields: bname [since] [waitMillis]; response on success: revision [relist] [pauseMillis], the claim's
 *   fields, body: rows
 *
 * A write that its claim does not permit changes nothing and gets 4004 FENCED. The state machine decides this when it applies the
 * entry, so a delayed request is fenced too.
 *
 * Each request of the plug-in has the field version, which is the jar's release. A node rejects a release before its own predecessor
 * with 1 REFUSED. The jar of 0.8.0 sends no version. A node recognizes it by the field bname in the NODE_STATUS request with which it
 * begins each connection.
 *
 * bname is the broker's brokerName.
 */
