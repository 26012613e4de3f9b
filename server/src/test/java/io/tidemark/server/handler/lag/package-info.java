@NullMarked
package io.tidemark.server.handler.lag;

import org.jspecify.annotations.NullMarked;
