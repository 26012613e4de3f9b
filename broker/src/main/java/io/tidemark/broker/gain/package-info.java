/** Counts the repeats that Tidemark's offsets have spared consumers. It influences no offset. Internal. */
@NullMarked
package io.tidemark.broker.gain;

import io.tidemark.broker.NullMarked;
