/**
 * Cases: lag, group status and resets to a time, as operators see them. {@code OperatorTools} is a tool that was released in
 * this package, and {@code OfferedCommands} builds on it.
 */
@NullMarked
package io.tidemark.scenarios.lag;

import org.jspecify.annotations.NullMarked;
