/**
 * The client port: the Netty listener, TLS, frame decoding and connections. It passes each decoded request to
 * {@code routing} and writes the response. May use {@code routing}, {@code request}, {@code scan}, {@code limit},
 * {@code access}, {@code audit} and {@code settings}.
 *
 * <p>{@code ClientLimit}, {@code RequestObserver} and {@code RateLimitedLog} depend on nothing else here, and other
 * packages may use them.
 */
@NullMarked
package io.tidemark.server.remoting;

import org.jspecify.annotations.NullMarked;
