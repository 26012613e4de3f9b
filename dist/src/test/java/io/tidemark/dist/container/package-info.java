/** Tests the Dockerfile, compose.yaml and the Helm chart without a container engine. */
@NullMarked
package io.tidemark.dist.container;

import org.jspecify.annotations.NullMarked;
