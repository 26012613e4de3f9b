/**
 * The checks that end every test under load, and the tools that a test may require of the machine.
 * The {@code failover} module has the rest of this package.
 */
@NullMarked
package io.tidemark.failover.run;

import org.jspecify.annotations.NullMarked;
