/**
 * The hidden commands {@code site ...}, with which a node's install script reads settings and judges the cluster. The
 * script always runs those of its own package, so they may change with any release. Uses {@code exit} and {@code output}.
 */
@NullMarked
package io.tidemark.cli.site;

import org.jspecify.annotations.NullMarked;
