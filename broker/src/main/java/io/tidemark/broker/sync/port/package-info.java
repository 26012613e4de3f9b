/** What the algorithm needs of a broker and its surroundings. The package {@code host} and the simulator implement it. Internal. */
@NullMarked
package io.tidemark.broker.sync.port;

import io.tidemark.broker.NullMarked;
