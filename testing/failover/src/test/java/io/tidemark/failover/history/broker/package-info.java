@NullMarked
package io.tidemark.failover.history.broker;

import org.jspecify.annotations.NullMarked;
