/** Keeps a slave's standby state in a file, so that it outlives the process. Internal. */
@NullMarked
package io.tidemark.broker.sync.journal;

import io.tidemark.broker.NullMarked;
