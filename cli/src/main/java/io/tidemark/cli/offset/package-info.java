/**
 * The {@code offsets} commands: get, set, reset, delete, export and import. Uses {@code connect}, {@code file},
 * {@code plan}, {@code exit} and {@code output}.
 */
@NullMarked
package io.tidemark.cli.offset;

import org.jspecify.annotations.NullMarked;
