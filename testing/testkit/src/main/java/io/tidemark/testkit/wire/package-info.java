/**
 * Protocol-level faults: relays that interfere with requests in transit, and clients that send malformed or hostile
 * requests. Uses the {@code cluster} package.
 */
@NullMarked
package io.tidemark.testkit.wire;

import org.jspecify.annotations.NullMarked;
