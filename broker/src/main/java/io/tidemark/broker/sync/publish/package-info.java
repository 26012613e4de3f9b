/** An attached master sends its changes, and applies those made in Tidemark. Internal. */
@NullMarked
package io.tidemark.broker.sync.publish;

import io.tidemark.broker.NullMarked;
