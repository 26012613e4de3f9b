@NullMarked
package io.tidemark.server.scan;

import org.jspecify.annotations.NullMarked;
