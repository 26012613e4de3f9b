/** Prevents the losses that only DLedger has: queues that a crash has cut, and retries without a majority. Internal. */
@NullMarked
package io.tidemark.broker.host.dledger;

import io.tidemark.broker.NullMarked;
