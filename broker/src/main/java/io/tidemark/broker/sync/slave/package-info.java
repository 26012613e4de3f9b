/** A slave follows Tidemark, and serves consumers while its master is down. Internal. */
@NullMarked
package io.tidemark.broker.sync.slave;

import io.tidemark.broker.NullMarked;
