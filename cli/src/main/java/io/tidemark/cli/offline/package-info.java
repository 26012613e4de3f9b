/**
 * Commands that work on the files of a stopped node: {@code restore}, {@code recover} and {@code dump-log}. They load
 * the node's own classes as services, so this module does not depend on them.
 */
@NullMarked
package io.tidemark.cli.offline;

import org.jspecify.annotations.NullMarked;
