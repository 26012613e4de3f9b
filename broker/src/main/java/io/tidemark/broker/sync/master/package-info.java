/** A master takes its standby state, claims the broker name, and merges Tidemark's offsets. Internal. */
@NullMarked
package io.tidemark.broker.sync.master;

import io.tidemark.broker.NullMarked;
