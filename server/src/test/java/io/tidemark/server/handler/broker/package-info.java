@NullMarked
package io.tidemark.server.handler.broker;

import org.jspecify.annotations.NullMarked;
