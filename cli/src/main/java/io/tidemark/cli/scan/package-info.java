/** {@code tidemark scan}, which reads stock brokers and needs no node. */
@NullMarked
package io.tidemark.cli.scan;

import org.jspecify.annotations.NullMarked;
