/**
 * Maps a request code to its handler, checks the permission that the request needs, and creates its audit event. May
 * use the {@code handler} packages, {@code request}, {@code scan}, {@code access} and {@code audit}.
 *
 * <p>Internal: types are public only for the other packages of the server.
 */
@NullMarked
package io.tidemark.server.routing;

import org.jspecify.annotations.NullMarked;
