@NullMarked
package io.tidemark.server.handler.admin;

import org.jspecify.annotations.NullMarked;
