/**
 * The client wire protocol: RocketMQ's remoting frames, request and response codes, typed headers and Tidemark's own
 * bodies. Uses no other Tidemark package and does no I/O. Topic names, group names and offset ranges are validated in
 * {@code core.offset}.
 */
@NullMarked
package io.tidemark.core.protocol;

import org.jspecify.annotations.NullMarked;
