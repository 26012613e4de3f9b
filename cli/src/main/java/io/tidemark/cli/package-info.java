/**
 * The {@code tidemark} command line: the entry point and the root command, which assembles the commands of the
 * subpackages. It reaches a cluster through the client library.
 */
@NullMarked
package io.tidemark.cli;

import org.jspecify.annotations.NullMarked;
