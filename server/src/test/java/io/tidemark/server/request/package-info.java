@NullMarked
package io.tidemark.server.request;

import org.jspecify.annotations.NullMarked;
