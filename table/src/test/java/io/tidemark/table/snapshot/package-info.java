@NullMarked
package io.tidemark.table.snapshot;

import org.jspecify.annotations.NullMarked;
