/**
 * The connection options (servers, TLS, account) and the search for an available node or the leader. Uses {@code exit}
 * and the client library.
 */
@NullMarked
package io.tidemark.cli.connect;

import org.jspecify.annotations.NullMarked;
