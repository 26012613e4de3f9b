@NullMarked
package io.tidemark.testkit.disk;

import org.jspecify.annotations.NullMarked;
