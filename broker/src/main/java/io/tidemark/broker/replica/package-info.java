/** Reports this master or slave to Tidemark, for its broker's verdict. Uses no RocketMQ types. Internal. */
@NullMarked
package io.tidemark.broker.replica;

import io.tidemark.broker.NullMarked;
