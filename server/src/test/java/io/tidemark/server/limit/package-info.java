@NullMarked
package io.tidemark.server.limit;

import org.jspecify.annotations.NullMarked;
