/**
 * Reads and writes offset files (RocketMQ's, Tidemark's and CSV), and holds the commands {@code backup} and
 * {@code verify}. Uses {@code connect}, {@code plan}, {@code exit} and {@code output}.
 */
@NullMarked
package io.tidemark.cli.file;

import org.jspecify.annotations.NullMarked;
