/** Tests of the image in a real container engine. {@code scripts/dev/test-image} builds the images and runs them. */
@NullMarked
package io.tidemark.dist.image;

import org.jspecify.annotations.NullMarked;
