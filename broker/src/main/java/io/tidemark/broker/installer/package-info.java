/**
 * The part of a site's {@code brokers/install} that reads and decides. It changes no file: the script copies what it prints.
 * It needs no class of RocketMQ. Internal: each site directory has the script and the jar of one release.
 */
@NullMarked
package io.tidemark.broker.installer;

import io.tidemark.broker.NullMarked;
