/** Reads the broker's log and queues, and flushes and replicates the log early. Internal. */
@NullMarked
package io.tidemark.broker.host.log;

import io.tidemark.broker.NullMarked;
