/** File handling shared by several modules: text decoding, change detection and permissions. */
@NullMarked
package io.tidemark.core.file;

import org.jspecify.annotations.NullMarked;
