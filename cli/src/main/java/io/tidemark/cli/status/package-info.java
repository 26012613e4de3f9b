/** {@code tidemark status}: the nodes, the brokers and the worst groups on one screen. */
@NullMarked
package io.tidemark.cli.status;

import org.jspecify.annotations.NullMarked;
