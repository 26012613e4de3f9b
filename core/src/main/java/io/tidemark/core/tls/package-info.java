/**
 * Loads and checks the PEM certificates and keys for all TLS ports and clients. Opens no connections and uses no other
 * Tidemark package.
 */
@NullMarked
package io.tidemark.core.tls;

import org.jspecify.annotations.NullMarked;
