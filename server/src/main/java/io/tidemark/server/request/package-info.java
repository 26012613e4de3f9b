/**
 * One request and its response ({@code RequestExchange}), and the validation of the fields that several handlers
 * share. Uses no handler and no Netty.
 *
 * <p>Internal: types are public only for the other packages of the server.
 */
@NullMarked
package io.tidemark.server.request;

import org.jspecify.annotations.NullMarked;
