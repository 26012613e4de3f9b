/** The state that master and slave terms share, or hand to each other. Internal. */
@NullMarked
package io.tidemark.broker.sync.term;

import io.tidemark.broker.NullMarked;
