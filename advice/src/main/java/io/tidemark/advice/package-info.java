/** Computes the report on a site, and words each state, cause, failover and remedy once for the page and the command line. Internal. */
@NullMarked
package io.tidemark.advice;

import org.jspecify.annotations.NullMarked;
