/** The audit log of operator actions and denied requests. May use {@code access}. */
@NullMarked
package io.tidemark.server.audit;

import org.jspecify.annotations.NullMarked;
