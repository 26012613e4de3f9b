/** Says what the plug-in needs from RocketMQ, and finds it in the running release. Internal. */
@NullMarked
package io.tidemark.broker.host.release;

import io.tidemark.broker.NullMarked;
