/** Reads, holds and advances the broker's own services: delay levels, timers, POP retries and transaction checks. Internal. */
@NullMarked
package io.tidemark.broker.host.progress;

import io.tidemark.broker.NullMarked;
