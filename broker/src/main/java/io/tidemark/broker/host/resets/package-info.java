/** Makes running consumers follow a reset. Internal. */
@NullMarked
package io.tidemark.broker.host.resets;

import io.tidemark.broker.NullMarked;
