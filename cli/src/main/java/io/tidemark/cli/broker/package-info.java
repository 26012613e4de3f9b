/**
 * The {@code brokers} commands: list and forget. Uses {@code connect}, {@code plan}, {@code exit} and {@code output}.
 */
@NullMarked
package io.tidemark.cli.broker;

import org.jspecify.annotations.NullMarked;
