/**
 * A node's settings: the settings file, the environment, command-line overrides and their validation. Uses no other package of the
 * server.
 */
@NullMarked
package io.tidemark.server.settings;

import org.jspecify.annotations.NullMarked;
