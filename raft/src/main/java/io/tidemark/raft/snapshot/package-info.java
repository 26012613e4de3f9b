/**
 * Saves, loads and copies the snapshots of a running node. The files and their schedule belong to {@code storage}. May
 * use {@code apply} and {@code storage}.
 *
 * Internal: types are public only for the other packages of this module.
 */
@NullMarked
package io.tidemark.raft.snapshot;

import org.jspecify.annotations.NullMarked;
