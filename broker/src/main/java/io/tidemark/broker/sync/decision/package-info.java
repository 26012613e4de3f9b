/** The rules that decide between a broker's offset and Tidemark's. They change nothing. Internal. */
@NullMarked
package io.tidemark.broker.sync.decision;

import io.tidemark.broker.NullMarked;
