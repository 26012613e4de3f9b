@NullMarked
package io.tidemark.testkit.table;

import org.jspecify.annotations.NullMarked;
