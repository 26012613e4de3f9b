@NullMarked
package io.tidemark.testkit.cluster;

import org.jspecify.annotations.NullMarked;
