/** Authentication and authorization of requests against the accounts file. Uses no other package of the server. */
@NullMarked
package io.tidemark.server.access;

import org.jspecify.annotations.NullMarked;
