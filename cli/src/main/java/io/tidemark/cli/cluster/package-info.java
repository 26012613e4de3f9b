/**
 * The commands {@code cluster status}, {@code cluster upgrade} and {@code snapshot}. Uses {@code connect},
 * {@code plan}, {@code exit} and {@code output}.
 */
@NullMarked
package io.tidemark.cli.cluster;

import org.jspecify.annotations.NullMarked;
