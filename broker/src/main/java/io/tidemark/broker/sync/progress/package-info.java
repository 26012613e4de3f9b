/** A new master continues the work of the broker's own services, such as POP retries, where the last one stopped. Internal. */
@NullMarked
package io.tidemark.broker.sync.progress;

import io.tidemark.broker.NullMarked;
