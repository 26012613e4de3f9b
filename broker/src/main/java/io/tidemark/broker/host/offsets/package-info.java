/** Reads and changes the broker's offset table, and follows the saves of its files. Internal. */
@NullMarked
package io.tidemark.broker.host.offsets;

import io.tidemark.broker.NullMarked;
