/** The names of a log, a table and a store, and where each is kept. Internal. */
@NullMarked
package io.tidemark.broker.sync.lineage;

import io.tidemark.broker.NullMarked;
