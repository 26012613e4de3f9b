/** Computes the report on a site and a group's next steps, and words each state, cause, failover and remedy once for the page and the command line. Internal. */
@NullMarked
package io.tidemark.advice;

import org.jspecify.annotations.NullMarked;
