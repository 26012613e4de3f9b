/** Files of accounts. */
@NullMarked
package io.tidemark.cli.account;

import org.jspecify.annotations.NullMarked;
