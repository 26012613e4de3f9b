/**
 * Changes to the members and the leader. The leader runs them one at a time on the administration
 * thread. {@code MembershipChanges} adds, promotes, removes and replaces members, and {@code MemberMove}
 * changes their addresses. May use {@code write} and {@code
 * cluster}.
 *
 * Internal: types are public only for the other packages of this module.
 */
@NullMarked
package io.tidemark.raft.admin;

import org.jspecify.annotations.NullMarked;
