/** Reads the broker's replication connections, and helps a deposed master find its successor. Internal. */
@NullMarked
package io.tidemark.broker.host.replication;

import io.tidemark.broker.NullMarked;
