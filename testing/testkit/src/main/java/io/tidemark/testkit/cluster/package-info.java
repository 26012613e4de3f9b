/**
 * Controls a local cluster of real server processes: starts, signals, partitions and queries its nodes as an operator
 * would. Uses the {@code core} and {@code client} modules, and no other package of this module.
 */
@NullMarked
package io.tidemark.testkit.cluster;

import org.jspecify.annotations.NullMarked;
