@NullMarked
package io.tidemark.history.store;

import org.jspecify.annotations.NullMarked;
