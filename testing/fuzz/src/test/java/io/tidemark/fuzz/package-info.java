/**
 * What the fuzz tests have in common. They themselves stand in the packages of what they fuzz, of which they see the
 * inside.
 */
@NullMarked
package io.tidemark.fuzz;

import org.jspecify.annotations.NullMarked;
