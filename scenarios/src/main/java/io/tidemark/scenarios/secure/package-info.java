/** The scenario that follows the manual's recipe for TLS and accounts. */
@NullMarked
package io.tidemark.scenarios.secure;

import org.jspecify.annotations.NullMarked;
