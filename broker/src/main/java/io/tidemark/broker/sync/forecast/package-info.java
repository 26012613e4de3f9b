/** Predicts the next promotion or restart, with the functions that will decide it. */
@NullMarked
package io.tidemark.broker.sync.forecast;

import io.tidemark.broker.NullMarked;
