@NullMarked
package io.tidemark.server.handler.group;

import org.jspecify.annotations.NullMarked;
