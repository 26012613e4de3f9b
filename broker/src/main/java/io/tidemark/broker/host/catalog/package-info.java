/** Checks that the broker has the topics and groups that progress depends on, and creates retry topics. Internal. */
@NullMarked
package io.tidemark.broker.host.catalog;

import io.tidemark.broker.NullMarked;
