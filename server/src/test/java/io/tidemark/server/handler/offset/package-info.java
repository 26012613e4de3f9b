@NullMarked
package io.tidemark.server.handler.offset;

import org.jspecify.annotations.NullMarked;
