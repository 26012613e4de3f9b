/** Records what the plug-in puts into a broker, so that a failed installation can remove it. Internal. */
@NullMarked
package io.tidemark.broker.host.hook;

import io.tidemark.broker.NullMarked;
