/**
 * The {@code member} and {@code leader} commands. Uses {@code connect}, {@code plan}, {@code exit} and {@code output}.
 */
@NullMarked
package io.tidemark.cli.member;

import org.jspecify.annotations.NullMarked;
