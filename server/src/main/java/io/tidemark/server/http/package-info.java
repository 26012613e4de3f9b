/**
 * The read-only HTTP port: health checks, the JSON API and the web page. May use {@code remoting} (for local requests
 * and TLS), {@code access} and {@code settings}.
 */
@NullMarked
package io.tidemark.server.http;

import org.jspecify.annotations.NullMarked;
