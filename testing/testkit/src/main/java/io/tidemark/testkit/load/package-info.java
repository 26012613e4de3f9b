/**
 * Clients that commit and read continuously during a fault, and record what they observe. Uses the {@code cluster},
 * {@code history} and {@code wire} packages.
 */
@NullMarked
package io.tidemark.testkit.load;

import org.jspecify.annotations.NullMarked;
