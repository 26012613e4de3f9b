@NullMarked
package io.tidemark.server.handler.history;

import org.jspecify.annotations.NullMarked;
