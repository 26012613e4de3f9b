/** Wraps the broker's request processors. Internal. */
@NullMarked
package io.tidemark.broker.host.remoting;

import io.tidemark.broker.NullMarked;
