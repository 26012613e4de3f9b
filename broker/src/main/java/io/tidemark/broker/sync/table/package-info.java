/** Rows of offsets, copies of the table, and the changes that requests make to it. Internal. */
@NullMarked
package io.tidemark.broker.sync.table;

import io.tidemark.broker.NullMarked;
