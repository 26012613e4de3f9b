/**
 * Accounts, their permissions and limits, and the accounts file parser. Used by nodes and by the command that checks
 * the file. Within Tidemark, uses {@code core.protocol}, {@code core.offset} and {@code core.file}.
 */
@NullMarked
package io.tidemark.core.access;

import org.jspecify.annotations.NullMarked;
