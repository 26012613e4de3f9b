/** A master claims the broker name and merges Tidemark's offsets. It then sends its changes, and receives resets. Internal. */
@NullMarked
package io.tidemark.broker.sync.master;

import io.tidemark.broker.NullMarked;
