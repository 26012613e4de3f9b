/**
 * An etcd process, for comparisons.
 * The {@code failover} module has the rest of this package.
 */
@NullMarked
package io.tidemark.failover.etcd;

import org.jspecify.annotations.NullMarked;
