@NullMarked
package io.tidemark.testkit.wire;

import org.jspecify.annotations.NullMarked;
