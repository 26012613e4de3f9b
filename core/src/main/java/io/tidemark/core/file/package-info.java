/**
 * File handling shared by several modules: text decoding, change detection and permissions. Uses no other Tidemark
 * package.
 */
@NullMarked
package io.tidemark.core.file;

import org.jspecify.annotations.NullMarked;
