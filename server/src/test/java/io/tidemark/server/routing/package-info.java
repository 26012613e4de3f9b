@NullMarked
package io.tidemark.server.routing;

import org.jspecify.annotations.NullMarked;
